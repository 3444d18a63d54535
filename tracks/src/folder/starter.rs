//! Builds a demo's starter: one program from the course's given code and the demo's own file.

use super::{CourseReader, GIVEN_FOLDER};
use crate::demo::file::DemoFile;
use crate::source;
use indexmap::IndexSet;

impl CourseReader {
    /// Returns the starter, or the demo's problem.
    pub(super) fn read_starter(
        &mut self,
        folder: &str,
        slug: &str,
        file: &DemoFile,
    ) -> Result<String, String> {
        if let Some(program) = &file.program {
            return Ok(program.code.get_ref().clone());
        }
        // Two tasks often share a file, and its second copy would replace the functions of the first task.
        let mut paths = IndexSet::new();
        for name in &file.given {
            let found = self.find_given(name);
            paths.extend(
                found.ok_or_else(|| format!("`given` names {name}, which is no given file or task"))?,
            );
        }
        let own = file.starter.clone().or_else(|| file.given.is_empty().then(|| format!("{slug}.py")));
        let has_own = own.is_some();
        paths.extend(own.map(|name| format!("{folder}/{name}")));
        let read = |path: &String| self.read_text(path).ok_or_else(|| format!("the starter needs {path}"));
        let mut texts: Vec<String> = paths.iter().map(read).collect::<Result<_, _>>()?;
        // The demo's own docstring says what to try, so the viewer must see it first.
        let mut heading = String::new();
        if let ([_, .., own], true) = (texts.as_mut_slice(), has_own) {
            heading = source::take_docstring(own);
        }
        let joined = texts.into_iter().reduce(|earlier, later| source::join(&earlier, &later));
        let mut program = heading + &joined.unwrap_or_default();
        for (name, value) in &file.constants {
            let literal =
                python_literal(value).ok_or_else(|| format!("{name} must be a number, text or list"))?;
            program = source::with_constant(&program, name, &literal)
                .ok_or_else(|| format!("`constants` names {name}, but no line of the starter sets it"))?;
        }
        Ok(program)
    }

    /// Returns the paths for `<track>/<file>.py` or `<track>/<task>`.
    fn find_given(&mut self, name: &str) -> Option<Vec<String>> {
        let task_file = self.own_or_base(&format!("{name}/task.toml"));
        if self.is_file(&task_file) {
            return self.program_paths(task_file.strip_suffix("/task.toml")?);
        }
        let file = self.own_or_base(&name.replacen('/', &format!("/{GIVEN_FOLDER}/"), 1));
        self.is_file(&file).then(|| vec![file])
    }
}

fn python_literal(value: &toml::Value) -> Option<String> {
    match value {
        toml::Value::Integer(number) => Some(number.to_string()),
        toml::Value::Float(number) => number.is_finite().then(|| format!("{number:?}")),
        toml::Value::String(text) => serde_json::to_string(text).ok(),
        toml::Value::Array(items) => {
            let items: Vec<String> = items.iter().map(python_literal).collect::<Option<_>>()?;
            Some(format!("[{}]", items.join(", ")))
        }
        toml::Value::Boolean(_) | toml::Value::Datetime(_) | toml::Value::Table(_) => None,
    }
}
