//! Draws seeded random data of every kind at several sizes: tidy, huge, and with values of the wrong type.

use picture::{Drawing, DrawingOptions, DrawnShape, PictureHistory, draw_picture};
use std::collections::BTreeSet;
use trace::{EventId, ProcessId, Time, Trace, Value};

pub const KINDS: [&str; 10] =
    ["cells", "logs", "table", "ranges", "intervals", "ring", "tree", "graph", "chart", "timeline"];
const SIZES: [(f64, f64); 5] =
    [(280.0, 200.0), (340.0, 280.0), (460.0, 340.0), (680.0, 430.0), (1200.0, 700.0)];
const SEEDS: u64 = 20;
const WORDS: [&str; 12] =
    ["", "a", "n1", "n2", "x=1", "WWWWWWWW", "two words", "лидер", "日本語のキー", "🙂🙂", "a\n<b>", " "];

struct RandomData {
    state: u64,
    /// The length of the longest list.
    size: u64,
    is_hostile: bool,
}

impl RandomData {
    fn below(&mut self, limit: u64) -> u64 {
        self.state =
            self.state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.state >> 33) % limit
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize]
    }

    fn word(&mut self) -> String {
        let repeats = if self.is_hostile { self.pick(&[1, 1, 1, 3, 60]) } else { 1 };
        self.pick(&WORDS).repeat(repeats)
    }

    fn number(&mut self) -> Value {
        match self.below(if self.is_hostile { 30 } else { 1 }) {
            1 => Value::Int(self.pick(&[i64::MIN, i64::MAX, -1])),
            2 => Value::Float(self.pick(&[1e300, -1e300, 1e-300, 0.1])),
            _ => Value::Int(self.below(100) as i64),
        }
    }

    fn many(&mut self, limit: u64, one: &dyn Fn(&mut Self) -> Value) -> Value {
        Value::List((0..self.below(limit + 1)).map(|_| one(self)).collect())
    }

    fn by_name(&mut self, limit: u64, one: &dyn Fn(&mut Self) -> Value) -> Value {
        let name =
            |this: &mut Self, index| if this.below(4) == 0 { this.word() } else { format!("n{index}") };
        Value::map((0..self.below(limit + 1)).map(|index| (name(self, index), one(self))))
    }

    fn item(&mut self, mut fields: Vec<(&str, Value)>) -> Value {
        fields.push(("label", if self.below(3) == 0 { self.number() } else { Value::Text(self.word()) }));
        for name in ["note", "color", "id", "tone", "changed"] {
            let value = match name {
                "tone" => Value::text(self.pick(&["solid", "dashed", "faded", "marked", "bad"])),
                "changed" => Value::Bool(true),
                _ => Value::Text(self.word()),
            };
            fields.extend((self.below(self.size + 3) == 0).then_some((name, value)));
        }
        Value::map(fields)
    }

    fn placed(&mut self, names: &[&str], place: &dyn Fn(&mut Self) -> Value) -> Value {
        self.many(self.size, &|this| {
            let fields = names.iter().map(|name| (*name, place(this))).collect();
            this.item(fields)
        })
    }

    fn node(&mut self, depth: u64, breadth: u64) -> Value {
        let mut children: Vec<Value> = (0..depth.min(1)).map(|_| self.node(depth - 1, breadth)).collect();
        children.extend(
            (0..self.below(breadth)).filter(|_| depth > 0).map(|_| self.node(depth.min(3) - 1, breadth)),
        );
        let mut fields = vec![("children", Value::List(children))];
        fields.extend(
            (self.below(3) == 0)
                .then(|| ("keys", self.many(self.size.min(20), &|this| this.item(Vec::new())))),
        );
        self.item(fields)
    }

    fn fields(&mut self, kind: &str) -> Vec<(&'static str, Value)> {
        let (size, rows) = (self.size, self.size.min(14));
        let word = |this: &mut Self| Value::Text(this.word());
        let end =
            |this: &mut Self| Value::List(vec![Value::Text(format!("n{}", this.below(rows))), this.number()]);
        let id = |this: &mut Self| if this.below(2) == 0 { word(this) } else { this.number() };
        let point = |this: &mut Self| Value::List(vec![this.number(), this.number()]);
        let depth = self.below(size.min(25));
        match kind {
            "cells" | "logs" => vec![("rows", self.by_name(rows, &|this| this.placed(&[], &word)))],
            "table" => {
                vec![("rows", self.by_name(rows, &|this| this.by_name(size, &|this| this.item(Vec::new()))))]
            }
            "ranges" => vec![("rows", self.by_name(rows, &|this| this.placed(&["from", "to"], &id)))],
            "intervals" => {
                let names = self.pick(&[&["from", "to"][..], &["from"]]);
                vec![("rows", self.by_name(rows, &|this| this.placed(names, &Self::number)))]
            }
            "ring" => {
                let [nodes, keys] = [(); 2].map(|()| self.placed(&["at"], &Self::number));
                vec![("nodes", nodes), ("keys", keys), ("arrows", self.placed(&["from", "to"], &id))]
            }
            "tree" => vec![("roots", self.many(2, &|this| this.node(depth, 4)))],
            "graph" => vec![("nodes", self.placed(&[], &id)), ("edges", self.placed(&["from", "to"], &id))],
            "chart" if self.below(2) == 0 => vec![("bars", self.by_name(size, &Self::number))],
            "chart" => vec![("series", self.by_name(rows, &|this| this.many(size * 4, &point)))],
            _ => {
                let rows = self.by_name(rows, &|this| this.placed(&["at"], &Self::number));
                vec![("rows", rows), ("arrows", self.placed(&["from", "to"], &end))]
            }
        }
    }

    fn picture(&mut self, kind: &str) -> Value {
        let mut fields = self.fields(kind);
        let word = |this: &mut Self| Value::Text(this.word());
        let names =
            "title note unit x_unit slots size first commit depths lines notes heads ends columns span bands";
        for name in names.split(' ').chain(["differences"]) {
            let value = match name {
                "title" | "note" | "unit" | "x_unit" => word(self),
                "slots" | "size" => self.number(),
                "first" | "commit" | "depths" | "lines" => self.by_name(4, &Self::number),
                "notes" => self.by_name(4, &word),
                "heads" | "ends" | "columns" => self.many(self.size, &word),
                "span" => self.many(2, &Self::number),
                "bands" => self.placed(&["from", "to"], &Self::number),
                _ => Value::Bool(true),
            };
            fields.extend((self.below(3) == 0).then_some((name, value)));
        }
        Value::map(fields.into_iter().chain([("kind", Value::text(kind))]))
    }

    /// Replaces one value, at any depth, with one of another type.
    fn spoil(&mut self, value: &mut Value) {
        let (index, goes_deeper) = (self.below(1000) as usize, self.below(6) > 0);
        match value {
            Value::List(items) if goes_deeper && !items.is_empty() => {
                self.spoil(items.iter_mut().rev().nth(index % 3).unwrap_or(&mut Value::Null))
            }
            Value::Map(pairs) if goes_deeper && !pairs.is_empty() => {
                let count = pairs.len();
                self.spoil(&mut pairs[index % count].1);
            }
            _ => {
                *value = super::json(self.pick(&[
                    "null",
                    "true",
                    "3",
                    "\"x\"",
                    "[]",
                    "{}",
                    "[[1, null]]",
                    "{\"a\": []}",
                ]))
            }
        }
    }
}

fn check(drawing: &Drawing, height_max: f64, case: &str) {
    assert_eq!(drawing.problems(), [""; 0], "{case}");
    assert!(drawing.height <= height_max, "{case} is {} high", drawing.height);
    let keys: BTreeSet<&String> = drawing.groups.iter().map(|group| &group.key).collect();
    assert_eq!(keys.len(), drawing.groups.len(), "{case} repeats a key");
    for group in &drawing.groups {
        // An infinite coordinate is written as the largest `i32`, in tenths.
        let is_broken = |shape: &DrawnShape| matches!(shape, DrawnShape::Path { outline, .. } if outline.contains("--") || outline.contains("214748"));
        assert!((group.x + group.y).is_finite() && !group.shapes.iter().any(is_broken), "{case}: {group:?}");
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn labels_never_overlap_or_leave_the_picture() {
    for (kind, seed) in KINDS.into_iter().flat_map(|kind| (0..SEEDS).map(move |seed| (kind, seed))) {
        let mut random = RandomData {
            state: seed,
            size: [3, 6, 12, 40, 150][seed as usize % 5],
            is_hostile: seed % 2 == 1,
        };
        let data = random.picture(kind);
        for (width, height_max) in SIZES {
            let drawing = draw_picture(
                &data,
                &DrawingOptions {
                    width,
                    height_max,
                    named: Some("n2 lost x=1 at index 7."),
                    ..DrawingOptions::default()
                },
            );
            let case = format!("{kind} with seed {seed} at width {width}");
            assert_eq!(drawing.error(), None, "{case}");
            check(&drawing, height_max, &case);
        }
    }
}

#[test]
fn parts_with_values_of_the_wrong_type_still_give_a_drawing() {
    for (kind, seed) in KINDS.into_iter().flat_map(|kind| (0..SEEDS).map(move |seed| (kind, seed))) {
        let (mut random, mut history) =
            (RandomData { state: seed, size: 5, is_hostile: true }, PictureHistory::default());
        let mut part = random.picture(kind);
        for event in 0..6 {
            random.spoil(&mut part);
            history.add(
                EventId(event),
                Time::ZERO,
                Some(ProcessId(event % 2)),
                (event != 4).then(|| part.clone()),
            );
            let data = history.data(&Trace::default(), event as usize + 1).unwrap_or(Value::Null);
            let drawing =
                draw_picture(&data, &DrawingOptions { height_max: 600.0, ..DrawingOptions::default() });
            check(&drawing, 600.0, &format!("{kind} with seed {seed} at event {event}"));
        }
    }
}
