//! The text of a guided lesson without its recipe and its comments, and the blocks that can divide it.

use crate::Task;
use crate::markdown::{MarkdownBlock, MarkdownStructure, VisibleText};
use std::ops::Range;

pub struct LessonText<'a> {
    pub visible: VisibleText<'a>,
    pub structure: MarkdownStructure,
    /// The outermost fold-outs. No mark of the format counts in them.
    pub fold_outs: Vec<Range<usize>>,
}

/// All other lines keep their numbers.
pub fn with_blank_recipe(lesson: &str) -> String {
    let mut text = lesson.to_owned();
    if let Some(recipe) = Task::find_recipe(lesson) {
        let line_breaks: String = lesson[recipe.fold_out.clone()].matches('\n').collect();
        text.replace_range(recipe.fold_out, &line_breaks);
    }
    text
}

impl<'a> LessonText<'a> {
    pub fn of(source: &'a str) -> Self {
        let visible = VisibleText::of(source);
        let structure = MarkdownStructure::of(&visible.text);
        let fold_outs = fold_outs(&visible.text, &structure);
        Self { visible, structure, fold_outs }
    }

    pub fn text(&self) -> &str {
        &self.visible.text
    }

    pub fn is_folded(&self, offset: usize) -> bool {
        self.fold_outs.iter().any(|fold_out| fold_out.contains(&offset))
    }

    /// Returns the blocks that begin in these bytes, outside of lists, quotes and fold-outs.
    pub fn blocks_in(&self, range: Range<usize>) -> impl Iterator<Item = &MarkdownBlock> {
        let blocks = self.structure.outer_blocks();
        blocks.filter(move |block| range.contains(&block.range.start) && !self.is_folded(block.range.start))
    }

    /// Returns these bytes as a text that can stand alone.
    pub fn piece(&self, range: Range<usize>) -> String {
        self.with_definitions(&self.text()[range])
    }

    pub fn with_definitions(&self, piece: &str) -> String {
        piece.trim().to_owned() + &self.structure.definitions_for(piece)
    }
}

fn fold_outs(text: &str, structure: &MarkdownStructure) -> Vec<Range<usize>> {
    let mut fold_outs: Vec<Range<usize>> = Vec::new();
    let mut depth = 0_usize;
    for (offset, _) in text.match_indices('<').filter(|(offset, _)| !structure.is_code(*offset)) {
        if text[offset..].starts_with("<details") {
            fold_outs.extend((depth == 0).then_some(offset..text.len()));
            depth += 1;
        } else if text[offset..].starts_with("</details>") && depth > 0 {
            depth -= 1;
            if depth == 0 {
                fold_outs.last_mut().expect("a fold-out is open").end = offset + 1;
            }
        }
    }
    fold_outs
}
