//! Lists the files in a zip or tar archive. Their paths continue the path of the archive.

use crate::upload::{MB, ReadSeek, Upload, UploadSource, UploadedFile, unreadable};
use flate2::read::MultiGzDecoder;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io::{self, Cursor, Read};
use std::rc::Rc;
use zip::ZipArchive;

pub const EXTENSIONS: [&str; 10] =
    [".zip", ".tar", ".tar.gz", ".tgz", ".gz", ".bz2", ".xz", ".zst", ".7z", ".rar"];
const DAMAGED: &str = "this archive is damaged or incomplete";

pub fn is_archive(path: &str) -> bool {
    let path = path.to_ascii_lowercase();
    EXTENSIONS.iter().any(|extension| path.ends_with(extension))
}

/// Subtracts what it has to unpack from `bytes_left`. The content decides the format, because browsers unpack a
/// `.tar.gz` without renaming it.
pub fn list(archive: &UploadedFile, bytes_left: &mut u64) -> Result<Vec<UploadedFile>, String> {
    let head = archive.head(512)?;
    let reader: Box<dyn ReadSeek> = match &archive.source {
        UploadSource::Opener(open) => open().map_err(unreadable)?,
        UploadSource::ZipEntry(..) | UploadSource::Refused(_) => {
            let bytes = archive.read(*bytes_left)?;
            *bytes_left -= archive.size;
            Box::new(Cursor::new(bytes))
        }
    };
    let files = if head.starts_with(&[0x1f, 0x8b]) {
        list_tar(&archive.path, &mut PaddedGzip(MultiGzDecoder::new(reader)), bytes_left)?
    } else if head.get(257..262) == Some(b"ustar") && !head.starts_with(b"PK\x03\x04") {
        list_tar(&archive.path, &mut { reader }, bytes_left)?
    } else if head.starts_with(b"PK") || archive.path.to_ascii_lowercase().ends_with(".zip") {
        list_zip(&archive.path, reader).or(Err(DAMAGED))?
    } else {
        return Err("Netsplit reads only .zip, .tar and .tar.gz; unpack this archive".to_owned());
    };
    if files.is_empty() { Err("this archive is empty".to_owned()) } else { Ok(files) }
}

/// In a pipe, the `tar` of macOS adds zeros after the last checksum. The decoder takes them for a damaged header.
struct PaddedGzip(MultiGzDecoder<Box<dyn ReadSeek>>);

impl Read for PaddedGzip {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self.0.read(buffer) {
            // If files are missing, so is the end of the tar archive, and `check_tar_end` fails.
            Err(_) if self.0.header().is_none() => Ok(0),
            result => result,
        }
    }
}

fn list_zip(path: &str, reader: Box<dyn ReadSeek>) -> zip::result::ZipResult<Vec<UploadedFile>> {
    let shared = Rc::new(RefCell::new(ZipArchive::new(reader)?));
    let mut archive = shared.borrow_mut();
    let mut files = Vec::new();
    for index in 0..archive.len() {
        let entry = archive.by_index_raw(index)?;
        // macOS writes names in UTF-8 without saying so.
        let name = str::from_utf8(entry.name_raw()).map(Into::into).or_else(|_| entry.name())?;
        let path = entry_path(path, &name);
        files.push(match entry.is_symlink() {
            true => UploadedFile::link(&path),
            false => UploadedFile {
                path,
                size: entry.size(),
                source: UploadSource::ZipEntry(Rc::clone(&shared), index),
            },
        });
    }
    Ok(files)
}

/// A tar archive has no table of contents, so all of it is unpacked.
fn list_tar(path: &str, reader: &mut dyn Read, bytes_left: &mut u64) -> Result<Vec<UploadedFile>, String> {
    let bytes_max = *bytes_left;
    let mut limited = reader.take(bytes_max);
    let files = read_tar(path, &mut limited);
    *bytes_left = limited.limit();
    if *bytes_left == 0 {
        return Err(format!("this archive holds more than {} MB; unpack it", bytes_max / MB));
    }
    files.map_err(|_| DAMAGED.to_owned())
}

/// `tar -u` appends the new version of a file, so the last entry of a path counts.
fn read_tar(archive: &str, reader: &mut dyn Read) -> io::Result<Vec<UploadedFile>> {
    let mut files = BTreeMap::new();
    for entry in tar::Archive::new(&mut *reader).entries()? {
        let mut entry = entry?;
        let path = entry_path(archive, &String::from_utf8_lossy(&entry.path_bytes()));
        let kind = entry.header().entry_type();
        // A file that was named twice is stored as a link to itself.
        let is_repeated = kind.is_hard_link() && entry.link_name_bytes() == Some(entry.path_bytes());
        let file = if kind.is_dir() || path.ends_with('/') {
            UploadedFile::folder(&path)
        } else if kind.is_file() {
            let mut bytes = Vec::new();
            entry.read_to_end(&mut bytes)?;
            UploadedFile::of_bytes(&path, bytes)
        } else if is_repeated || kind.is_pax_global_extensions() {
            continue;
        } else if kind.is_symlink() || kind.is_hard_link() {
            UploadedFile::link(&path)
        } else {
            UploadedFile::refused(&path, "this isn't an ordinary file")
        };
        files.insert(path, file);
    }
    check_tar_end(reader)?;
    Ok(files.into_values().collect())
}

/// A whole archive ends with two blocks of zeros, and the first has been read. Reading on also checks gzip's checksum.
fn check_tar_end(reader: &mut dyn Read) -> io::Result<()> {
    let mut rest = Vec::new();
    reader.read_to_end(&mut rest)?;
    if rest.is_empty() || rest.iter().any(|byte| *byte != 0) {
        return Err(io::ErrorKind::InvalidData.into());
    }
    Ok(())
}

/// An ignored file leaves only its folder. PowerShell writes backslashes.
fn entry_path(archive: &str, name: &str) -> String {
    let mut path = archive.to_owned();
    for part in name.trim_start_matches('/').split(['/', '\\']).filter(|part| *part != ".") {
        path.push('/');
        if Upload::ignores(part) {
            break;
        }
        path.push_str(part);
    }
    path
}
