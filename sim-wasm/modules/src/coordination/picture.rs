//! Draws the tree of znodes with their watchers, and the newest sessions.

use super::CoordinationServer;
use crate::kit::{Item, NodeContext, Picture, PictureData, Tone};
use trace::Value;

const CHILDREN_MAX: usize = 5;
const DEPTH_MAX: usize = 3;
const SESSIONS_MAX: i64 = 5;

impl CoordinationServer {
    pub(super) fn draw(&self, context: &NodeContext<'_, '_>) -> Value {
        let roots = self.tree.child_paths("/").into_iter().take(CHILDREN_MAX);
        let roots: Vec<_> = roots.map(|path| self.draw_znode(path, false, 1, context)).collect();
        let tree = Picture::new("tree", "Znodes: the solid one is first in line").with("roots", roots);
        let cell = |session: i64| {
            let is_open = self.sessions.contains_key(&session);
            let (note, tone) = if is_open { ("open", Tone::Plain) } else { ("ended", Tone::Faded) };
            Item::new(session).with("note", note).with("color", session).tone(tone)
        };
        let refusal = self.refused.map(|client| {
            format!("The session of {} has ended, so its request is refused.", context.name(client))
        });
        let first_session = (self.last_session - SESSIONS_MAX).max(0) + 1;
        let sessions = Picture::new("cells", "Sessions of the clients")
            .row("session", (first_session..=self.last_session).map(cell))
            .with("note", refusal.as_ref().or_else(|| self.watches.last_event()));
        [tree, sessions].into_value()
    }

    /// The ephemeral child with the lowest number is solid, because locks and elections make its owner the winner.
    fn draw_znode(&self, path: &str, is_first: bool, depth: usize, context: &NodeContext<'_, '_>) -> Item {
        let mut paths = self.tree.child_paths(path);
        paths.truncate(if depth < DEPTH_MAX { CHILDREN_MAX } else { 0 });
        let children = paths
            .iter()
            .enumerate()
            .map(|(index, child)| self.draw_znode(child, index == 0, depth + 1, context));
        let watchers = self.watches.watchers(path).take(CHILDREN_MAX).map(|client| {
            let label = format!("{} watches", context.name(client));
            Item::new(&label).with("id", format!("{label} {path}")).tone(Tone::Dashed)
        });
        let owner = self.tree.owner(path);
        let is_winner = is_first && owner.is_some();
        let note = owner.map(|session| format!("session {session}"));
        let name = path.rsplit('/').next().unwrap_or(path);
        // With all ten digits, only two sequential znodes would fit on a phone.
        let label = if depth > 1 { name } else { path }.replace("00000000", "…");
        Item::new(&label)
            .with("id", path)
            .with("note", note)
            .with("color", owner)
            .tone(if is_winner { Tone::Solid } else { Tone::Plain })
            .with("children", children.chain(watchers).collect::<Vec<_>>())
    }
}
