//! The inverted index of one shard, ranked with the BM25 formula of Lucene's `BM25Similarity`.

use super::analysis::{TermPosition, TextAnalyzer};
use crate::kit::bodies::{field, int};
use crate::kit::list;
use std::collections::BTreeMap;
use trace::Value;

const K1: f64 = 1.2;
const B: f64 = 0.75;

/// The positions of one term, by document ID.
type TermPostings = BTreeMap<String, Vec<usize>>;

#[derive(Debug, Clone, Default)]
pub struct InvertedIndex {
    pub analyzer: TextAnalyzer,
    /// Every text ever stored, by document number. So the fetch phase finds the version that the query phase saw.
    pub sources: Vec<String>,
    /// The current number and the length in terms, by ID.
    pub documents: BTreeMap<String, (usize, usize)>,
    pub postings: BTreeMap<String, TermPostings>,
}

/// Returns the natural logarithm of a number from 1 on. It uses only operations that IEEE 754 defines exactly,
/// so all platforms agree. After the halving, each term of the series is at most a ninth of the one before.
fn ln(mut number: f64) -> f64 {
    let mut result = 0.0;
    for _ in 0..64 {
        if number >= 2.0 {
            number /= 2.0;
            result += std::f64::consts::LN_2;
        }
    }
    let ratio = (number - 1.0) / (number + 1.0);
    let mut power = 2.0 * ratio;
    for step in 0..18 {
        result += power / f64::from(2 * step + 1);
        power *= ratio * ratio;
    }
    result
}

/// Sorts hits by `_score`, the highest first, and then by `_id`.
pub fn sort_hits(hits: &mut [Value]) {
    let score = |hit: &Value| if let Some(Value::Float(score)) = hit.get("_score") { *score } else { 0.0 };
    hits.sort_by(|a, b| {
        let [a_id, b_id] = [a, b].map(|hit| hit.get("_id").and_then(Value::as_text));
        score(b).total_cmp(&score(a)).then(a_id.cmp(&b_id))
    });
}

impl InvertedIndex {
    pub fn text(&self, id: &str) -> Option<&str> {
        Some(self.sources.get(self.documents.get(id)?.0)?)
    }

    /// Replaces a document, or deletes it if there is no text.
    pub fn store(&mut self, id: &str, text: Option<&str>) {
        for TermPosition { term, .. } in self.analyzer.analyze(self.text(id).unwrap_or_default()) {
            let postings = self.postings.entry(term.clone()).or_default();
            postings.remove(id);
            if postings.is_empty() {
                self.postings.remove(&term);
            }
        }
        self.documents.remove(id);
        if let Some(text) = text {
            self.sources.push(text.to_owned());
            self.add(id, self.sources.len() - 1);
        }
    }

    fn add(&mut self, id: &str, number: usize) {
        let tokens = self.analyzer.analyze(&self.sources[number]);
        self.documents.insert(id.to_owned(), (number, tokens.len()));
        for TermPosition { term, position } in tokens {
            self.postings.entry(term).or_default().entry(id.to_owned()).or_default().push(position);
        }
    }

    pub fn reindex(&mut self) {
        self.postings.clear();
        for (id, (number, _)) in std::mem::take(&mut self.documents) {
            self.add(&id, number);
        }
    }

    fn positions(&self, term: &str, id: &str) -> &[usize] {
        self.postings.get(term).and_then(|postings| postings.get(id)).map_or(&[], Vec::as_slice)
    }

    fn matches(&self, id: &str, tokens: &[TermPosition], is_phrase: bool) -> bool {
        let Some(TermPosition { term: first, position: offset }) = tokens.first() else { return false };
        if !is_phrase {
            return tokens.iter().all(|token| !self.positions(&token.term, id).is_empty());
        }
        self.positions(first, id).iter().any(|start| {
            tokens.iter().all(|TermPosition { term, position: at }| {
                self.positions(term, id).binary_search(&(start + at - offset)).is_ok()
            })
        })
    }

    /// The result is rounded to 4 decimals.
    fn score(&self, id: &str, terms: &BTreeMap<&str, f64>, relative_length: f64) -> f64 {
        let norm = K1 * (1.0 - B + B * relative_length);
        let parts = terms.iter().map(|(term, idf)| {
            let frequency = self.positions(term, id).len() as f64;
            idf * frequency / (frequency + norm)
        });
        (parts.sum::<f64>() * 10_000.0).round() / 10_000.0
    }

    fn idf(&self, term: &str) -> f64 {
        let containing = self.postings.get(term).map_or(0, BTreeMap::len) as f64;
        ln(1.0 + (self.documents.len() as f64 - containing + 0.5) / (containing + 0.5))
    }

    /// Returns all hits of a query, the best first.
    pub fn search(&self, query: &Value) -> Vec<Value> {
        let tokens = self.analyzer.analyze(field(query, "text").as_text().unwrap_or_default());
        let Some(candidates) = tokens.first().and_then(|token| self.postings.get(&token.term)) else {
            return Vec::new();
        };
        let terms = tokens.iter().map(|token| (token.term.as_str(), self.idf(&token.term))).collect();
        let total_length: usize = self.documents.values().map(|(_, length)| length).sum();
        let average_length = total_length as f64 / self.documents.len() as f64;
        let is_phrase = field(query, "phrase") == Value::Bool(true);
        let hit = |id: &String| {
            let &(number, length) =
                self.documents.get(id).filter(|_| self.matches(id, &tokens, is_phrase))?;
            let score = Value::Float(self.score(id, &terms, length as f64 / average_length));
            let shard = field(query, "shard").as_int().map(|shard| ("_shard", Value::Int(shard)));
            Some(Value::map(
                [("_id", Value::text(id)), ("_score", score), ("_doc", int(number))].into_iter().chain(shard),
            ))
        };
        let mut hits: Vec<Value> = candidates.keys().filter_map(hit).collect();
        sort_hits(&mut hits);
        hits
    }

    pub fn tokens(&self, text: &str) -> Value {
        let token = |TermPosition { term, position: at }| {
            Value::map([("token", Value::Text(term)), ("position", int(at))])
        };
        list(self.analyzer.analyze(text).into_iter().map(token))
    }
}

#[cfg(test)]
mod tests {
    use super::ln;
    use std::f64::consts::{E, LN_2, LN_10};

    #[test]
    fn logarithms_match_known_values() {
        for (number, expected) in [(1.0, 0.0), (2.0, LN_2), (E, 1.0), (1000.0, 3.0 * LN_10)] {
            assert!((ln(number) - expected).abs() < 1e-14, "ln({number})");
        }
    }
}
