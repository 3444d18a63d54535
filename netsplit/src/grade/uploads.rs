//! Reads hand-ins from files and folders.

use crate::files;
use grading::Upload;
use std::io;
use std::path::{Path, PathBuf};

pub fn read_uploads(paths: &[PathBuf]) -> Result<Vec<Upload>, String> {
    paths
        .iter()
        .try_for_each(|path| path.metadata().map(drop).map_err(|error| files::read_error(path, &error)))?;
    let (folders, loose): (Vec<_>, Vec<_>) = paths.iter().partition(|path| path.is_dir());
    let mut uploads = Upload::of_files(loose.into_iter().map(|path| (with_slashes(path), read_file(path))));
    for folder in folders {
        let mut upload = Upload::named(&folder.file_name().unwrap_or_default().to_string_lossy());
        add_folder(&mut upload, folder);
        uploads.push(upload);
    }
    Ok(uploads)
}

/// A symbolic link in a student's repository could lead to another student's work, so none is followed.
fn add_folder(upload: &mut Upload, folder: &Path) {
    let entries = match folder.read_dir().and_then(Iterator::collect::<io::Result<Vec<_>>>) {
        Ok(entries) => entries,
        Err(error) => {
            return upload.add(&with_slashes(folder), Err(format!("this folder can't be read ({error})")));
        }
    };
    let kept = entries.iter().filter(|entry| !Upload::ignores(&entry.file_name().to_string_lossy()));
    let mut paths: Vec<PathBuf> = kept.map(|entry| entry.path()).collect();
    paths.sort();
    for path in paths {
        if path.is_symlink() {
            upload.add(&with_slashes(&path), Err("this is a symbolic link, which isn't followed".to_owned()));
        } else if path.is_dir() {
            add_folder(upload, &path);
        } else {
            upload.add(&with_slashes(&path), read_file(&path));
        }
    }
}

fn with_slashes(path: &Path) -> String {
    path.to_string_lossy().replace('\\', "/")
}

fn read_file(path: &Path) -> Result<Vec<u8>, String> {
    let unreadable = |error: io::Error| format!("this file can't be read ({error})");
    let metadata = path.metadata().map_err(unreadable)?;
    if !metadata.is_file() {
        return Err("this is no ordinary file".to_owned());
    }
    Upload::check_size(&path.to_string_lossy(), metadata.len())?;
    std::fs::read(path).map_err(unreadable)
}
