//! The files that `grade` writes. They are renewed after every program, so a time limit loses only unfinished results.

use crate::{files, terminal};
use grading::Gradebook;
use std::path::{Path, PathBuf};

pub struct GradeOutput<'a> {
    pub path: &'a Path,
    pub format: &'a (dyn Fn(&Gradebook) -> String + Sync),
}

/// Fails if an output would replace one of the inputs, or another output.
pub fn refuse_shared_files<'a>(
    inputs: impl Iterator<Item = &'a Path>,
    outputs: &[GradeOutput<'_>],
) -> Result<(), String> {
    let mut used: Vec<PathBuf> =
        inputs.filter(|path| path.is_file()).map(real_path).collect::<Result<_, _>>()?;
    for output in outputs.iter().filter(|output| output.can_be_replaced() || output.path.is_file()) {
        let path = real_path(output.path)?;
        if used.contains(&path) {
            let name = output.path.display();
            return Err(format!(
                "Two flags name {name}, so it wasn't overwritten. Name another file for the grades."
            ));
        }
        used.push(path);
    }
    Ok(())
}

fn real_path(path: &Path) -> Result<PathBuf, String> {
    let real = if path.exists() { path.canonicalize() } else { std::path::absolute(path) };
    real.map_err(|error| files::read_error(path, &error))
}

impl GradeOutput<'_> {
    /// A forgotten name in `--csv *.json` would otherwise overwrite the first hand-in.
    pub fn refuse_hand_in(&self) -> Result<(), String> {
        let is_work = self
            .path
            .extension()
            .is_some_and(|end| ["py", "zip", "tar", "gz", "tgz"].iter().any(|known| end == *known));
        let marker = format!("\"{}\"", grading::BACKUP_FORMAT);
        if self.path.is_file() && (is_work || files::read(self.path).is_ok_and(|text| text.contains(&marker)))
        {
            let name = self.path.display();
            return Err(format!("{name} looks like a hand-in, so it wasn't overwritten. Name another file."));
        }
        Ok(())
    }

    /// Standard output, a pipe and a link get only the final results.
    fn can_be_replaced(&self) -> bool {
        self.path != terminal::STDOUT
            && !self.path.is_symlink()
            && (self.path.is_file() || !self.path.exists())
    }

    /// The file is whole at every moment.
    pub fn update(&self, book: &Gradebook) -> Result<(), String> {
        if !self.can_be_replaced() {
            return Ok(());
        }
        let draft = self.path.with_added_extension("part");
        files::write(&draft, (self.format)(book))?;
        std::fs::rename(&draft, self.path)
            .map_err(|error| format!("{}: cannot be written: {error}", self.path.display()))
    }

    pub fn finish(&self, book: &Gradebook) -> Result<(), String> {
        if self.can_be_replaced() {
            Ok(())
        } else {
            terminal::write_or_print(self.path, &(self.format)(book))
        }
    }
}
