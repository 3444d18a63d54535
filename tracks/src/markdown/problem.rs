//! The parts of a Markdown text that the page doesn't show as their author probably meant them.

/// `offset` is the byte of the text at which the item begins.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Placed<T> {
    pub offset: usize,
    pub item: T,
}

/// Each text is the source that the message quotes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MarkdownProblem {
    UnknownTag(String),
    UnpairedTag(String),
    IgnoredAttributes(String),
    Picture(String),
    FigureTitle(String),
    UnknownAddress(String),
    ExtraCells(String),
    TextAfterFence(String),
    UndrawnBlock(String),
    Formula(String),
    Footnote(String),
    Alert,
    UndefinedLabel(String),
    UnusedLabel(String),
    AsteriskInWord(String),
}

impl MarkdownProblem {
    #[must_use]
    pub fn message(&self) -> String {
        match self {
            Self::UnknownTag(tag) => format!("the page shows the tag {tag} as text"),
            Self::UnpairedTag(tag) => format!("the tag {tag} has no partner"),
            Self::IgnoredAttributes(tag) => format!("the page ignores the attributes of {tag}"),
            Self::Picture(url) => format!("the page shows only the description of the picture {url}"),
            Self::FigureTitle(title) => format!("the page drops the figure's title {title:?}"),
            Self::UnknownAddress(url) => format!("the page can't link to {url:?}, and shows plain text"),
            Self::ExtraCells(cells) => format!("the table's heading has no column for {cells:?}"),
            Self::TextAfterFence(text) => format!("the page drops {text:?} after the fence of a code block"),
            Self::UndrawnBlock(language) => format!("the page shows the source of this {language} block"),
            Self::Formula(source) => format!("the page doesn't typeset the formula {source}"),
            Self::Footnote(label) => format!("the page has no footnotes, such as [^{label}]"),
            Self::Alert => "the page shows this alert as a quotation, with its label in brackets".to_owned(),
            Self::UndefinedLabel(label) => format!("no line defines the link [{label}], so it is plain text"),
            Self::UnusedLabel(label) => format!("the page drops this line, because no link uses [{label}]"),
            Self::AsteriskInWord(source) => format!("the page drops the asterisks of {source}"),
        }
    }

    #[must_use]
    pub const fn fix(&self) -> &'static str {
        match self {
            Self::UnknownTag(_) => "put it in backticks if you mean that, or else write Markdown",
            Self::UnpairedTag(_) => "open and close it, or put it in backticks",
            Self::IgnoredAttributes(_) => "remove them, or write Markdown",
            Self::Picture(_) => "draw a figure as in docs/drawing.md, or link to the picture on the web",
            Self::FigureTitle(_) => "move it into the caption",
            Self::UnknownAddress(_) => "write #/TRACK/TASK for a task, or a whole address with https://",
            Self::ExtraCells(_) => "add one, or write \\| for a bar inside a cell",
            Self::TextAfterFence(_) => "name only the language there",
            Self::UndrawnBlock(_) => "draw a figure as in docs/drawing.md, or write plain text",
            Self::Formula(_) => "write it as code or with <sup> and <sub>, and write \\$ for a dollar sign",
            Self::Footnote(_) => "move its text into the sentence or into a fold-out",
            Self::Alert => "begin the quotation with a bold word instead",
            Self::UndefinedLabel(_) => "write [text](address), or put code in backticks",
            Self::UnusedLabel(_) => "delete the line, or write \\[ to show it",
            Self::AsteriskInWord(_) => "put code in backticks, or write \\* for an asterisk",
        }
    }
}
