//! Lists the hand-ins in files and folders.

use crate::files;
use grading::{Upload, UploadedFile};
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};

pub fn list_upload(paths: &[PathBuf]) -> Result<Upload, String> {
    let mut upload = Upload::default();
    for path in paths {
        if path.metadata().map_err(|error| files::read_error(path, &error))?.is_dir() {
            let mut files = Vec::new();
            list_folder(path, &mut files).map_err(|error| files::read_error(path, &error))?;
            upload.folders.push((with_slashes(path), files));
        } else {
            upload.files.push(file_at(path.clone()));
        }
    }
    Ok(upload)
}

fn list_folder(folder: &Path, files: &mut Vec<UploadedFile>) -> io::Result<()> {
    for entry in folder.read_dir()? {
        let entry = entry?;
        if Upload::ignores(&entry.file_name().to_string_lossy()) {
            continue;
        }
        let path = entry.path();
        let name = with_slashes(&path);
        let file = if path.is_symlink() {
            UploadedFile::link(&name)
        } else if path.is_dir() {
            match list_folder(&path, files) {
                Ok(()) => UploadedFile::folder(&name),
                Err(error) => UploadedFile::refused(&name, &format!("this folder can't be read ({error})")),
            }
        } else {
            file_at(path)
        };
        files.push(file);
    }
    Ok(())
}

fn with_slashes(path: &Path) -> String {
    path.components().collect::<PathBuf>().to_string_lossy().replace('\\', "/")
}

fn file_at(path: PathBuf) -> UploadedFile {
    let name = with_slashes(&path);
    match path.metadata() {
        Ok(metadata) if metadata.is_file() => {
            UploadedFile::new(&name, metadata.len(), move || File::open(&path))
        }
        Ok(_) => UploadedFile::refused(&name, "this isn't an ordinary file"),
        Err(error) => UploadedFile::refused(&name, &format!("this file can't be read ({error})")),
    }
}
