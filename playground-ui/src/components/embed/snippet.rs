//! Writes the HTML that embeds a page. Both forms hold an ordinary link, because feed readers drop frames and
//! scripts. A frame repeats its size in `style`, because any rule of the host beats an attribute. `data-external` keeps
//! pandoc and Quarto from copying the file into the post.

use crate::address::{Address, Parameter};
use crate::strings::{NAME, embed as texts};
use html_escape::encode_double_quoted_attribute as escape;

pub struct EmbedSnippet<'a> {
    pub start_page: &'a str,
    pub title: &'a str,
    /// It lacks only the parameter that makes it an embed.
    pub address: &'a Address,
}

impl EmbedSnippet<'_> {
    pub fn url(&self) -> String {
        format!("{}{}", self.start_page, self.address.embedded())
    }

    pub fn iframe(&self) -> String {
        let address = self.url();
        let address = escape(&address);
        let title = escape(self.title);
        let link = self.link();
        let is_tall =
            self.address.get(Parameter::Controls) == Some("full") || self.address.has(Parameter::File);
        let is_figure = matches!(self.address.get(Parameter::Controls), Some("play" | "loop"));
        let height = if is_figure {
            420
        } else if is_tall {
            780
        } else {
            600
        };
        format!(
            "<iframe src=\"{address}\" title=\"{NAME}: {title}\" width=\"100%\" height=\"{height}\" \
            style=\"width: 100%; height: {height}px\" loading=\"lazy\" data-external=\"1\" \
            allow=\"fullscreen; clipboard-write\" frameborder=\"0\"></iframe>\n<p>{link}</p>"
        )
    }

    pub fn element(&self) -> String {
        let path = &self.address.route.to_path()[1..];
        let site = escape(self.start_page.trim_end_matches(|letter| letter != '/'));
        let slug = path.strip_prefix("demo/").unwrap_or(path);
        // A demo that stands alone has no name, only the parameter `file`.
        let content = (path != "demo").then(|| (if slug.contains('/') { "task" } else { "demo" }, slug));
        let pairs = self.address.parameters().map(|(parameter, value)| (parameter.name(), value));
        let attributes: String = content
            .into_iter()
            .chain(pairs)
            .map(|(name, value)| format!(" {name}=\"{}\"", escape(value)))
            .collect();
        let link = self.link();
        format!(
            "<script src=\"{site}embed.js\" data-external=\"1\" async></script>\n<netsplit-demo{attributes}>\n  {link}\n</netsplit-demo>"
        )
    }

    fn link(&self) -> String {
        let url = format!("{}{}", self.start_page, self.address.embedded().on_site());
        format!("<a href=\"{}\">{}</a>", escape(&url), escape(&texts::link(self.title)))
    }
}

#[cfg(test)]
mod tests {
    use super::{Address, EmbedSnippet};

    #[test]
    fn the_element_loads_its_script_from_beside_the_start_page() {
        let address = &Address::parse("#/01-messages/echo?theme=dark&seed=7");
        let snippet =
            EmbedSnippet { start_page: "https://example.org/lab/index.html", title: "a<b & \"c\"", address };
        let expected = r#"<script src="https://example.org/lab/embed.js" data-external="1" async></script>
<netsplit-demo task="01-messages/echo" theme="dark" seed="7">
  <a href="https://example.org/lab/index.html#/01-messages/echo?seed=7">Open “a&lt;b &amp; &quot;c&quot;” in Netsplit</a>
</netsplit-demo>"#;
        assert_eq!(snippet.element(), expected);
    }
}
