//! Reads the manual from a checkout. Its chapters are the files that the table of contents links to.

use super::{Chapter, ChapterSection, Manual, manual_href};
use crate::markdown::{BlockKind, MarkdownStructure, line_ranges};
use std::path::Path;

const CONTENTS: &str = "docs/README.md";
/// Every other file has its name as its slug.
const SLUGS: [(&str, &str); 3] =
    [(CONTENTS, ""), ("tracks/README.md", "writing-tasks"), ("tracks/demos/README.md", "demo-format")];
/// These files are plain text, so they need a title.
const LICENCES: [(&str, &str); 2] =
    [("LICENSE-MIT", "The MIT License"), ("LICENSE-APACHE", "The Apache License, Version 2.0")];

impl Manual {
    /// Fails if a chapter can't be read.
    pub fn read(checkout: &Path) -> Result<Self, String> {
        let read = |path: &str| {
            std::fs::read_to_string(checkout.join(path)).map_err(|error| format!("{path}: {error}"))
        };
        let paths = chapter_paths(&read(CONTENTS)?);
        let chapter = |path: &String| {
            let text = match LICENCES.iter().find(|(file, _)| file == path) {
                Some((_, title)) => format!("# {title}\n```\n{}\n```", read(path)?),
                None => with_site_links(path, &read(path)?, &paths),
            };
            Ok(Chapter { slug: slug(path), sections: sections(&text) })
        };
        Ok(Self { chapters: paths.iter().map(chapter).collect::<Result<_, String>>()? })
    }
}

/// `contents` is the text of `docs/README.md`.
#[must_use]
pub fn chapter_slugs(contents: &str) -> Vec<String> {
    chapter_paths(contents).iter().map(|path| slug(path)).collect()
}

fn chapter_paths(contents: &str) -> Vec<String> {
    let linked = link_targets(contents).map(|target| resolve(CONTENTS, target));
    std::iter::once(CONTENTS.to_owned()).chain(linked).collect()
}

fn link_targets(text: &str) -> impl Iterator<Item = &str> {
    text.split("](").skip(1).filter_map(|rest| rest.split(')').next())
}

/// Returns the path in the checkout for a link in the file `from`.
fn resolve(from: &str, target: &str) -> String {
    if target.is_empty() {
        return from.to_owned();
    }
    let mut parts: Vec<&str> = from.split('/').collect();
    parts.pop();
    for part in target.split('/') {
        if part == ".." {
            parts.pop();
        } else {
            parts.push(part);
        }
    }
    parts.join("/")
}

fn slug(path: &str) -> String {
    let name = path.trim_start_matches("docs/").trim_end_matches(".md");
    SLUGS.iter().find(|(file, _)| *file == path).map_or(name, |(_, slug)| slug).to_lowercase()
}

/// Links to other files of the checkout stay as they are, and the page shows only their text.
fn with_site_links(path: &str, text: &str, chapters: &[String]) -> String {
    link_targets(text).fold(text.to_owned(), |text, target| {
        let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
        match resolve(path, file) {
            file if chapters.contains(&file) && !anchor.starts_with('/') => {
                text.replace(&format!("]({target})"), &format!("]({})", manual_href(&slug(&file), anchor)))
            }
            _ => text,
        }
    })
}

fn sections(text: &str) -> Vec<ChapterSection> {
    let structure = MarkdownStructure::of(text);
    let mut sections = Vec::<ChapterSection>::new();
    for line in line_ranges(text) {
        let block = structure.block_at(line.start).filter(|block| block.depth == 0);
        if let Some(block) = block
            && let BlockKind::Heading { level: level @ 1..=3 } = block.kind
        {
            // An underlined heading has a second line.
            if block.range.start == line.start {
                sections.push(section(level, block.one_line(text)));
            }
        } else if let Some(section) = sections.last_mut()
            // The site has no screenshots of itself.
            && (structure.is_code(line.start) || !text[line.clone()].starts_with("!["))
        {
            section.text.extend([text[line].trim_end_matches('\r'), "\n"]);
        }
    }
    sections
}

/// The anchors are GitHub's, so that one link works in both places.
fn section(level: usize, heading: String) -> ChapterSection {
    let anchor = heading.to_lowercase().replace(' ', "-");
    let anchor = anchor.replace(|letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter), "");
    ChapterSection { level, heading, anchor, text: String::new() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_link_between_chapters_leads_to_a_heading() {
        let manual = Manual::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("..")).unwrap();
        let sections = || {
            manual
                .chapters
                .iter()
                .flat_map(|chapter| chapter.sections.iter().map(|section| (&chapter.slug, section)))
        };
        let known: Vec<String> = sections()
            .flat_map(|(slug, section)| ["", &section.anchor].map(|at| manual_href(slug, at)))
            .collect();
        let links: Vec<&str> = sections().flat_map(|(_, section)| link_targets(&section.text)).collect();
        assert!(links.contains(&"#/manual/drawing?at=a-figure-in-a-lesson"));
        let is_broken = |link: &&str| link.starts_with("#/manual") && !known.iter().any(|href| href == link);
        assert_eq!(links.into_iter().filter(is_broken).collect::<Vec<_>>(), [""; 0]);
    }
}
