//! Finds the students of an export to whom each hand-in belongs.
//!
//! Architecture Invariant: a student is matched with a hand-in only if no other hand-in could be that student's.

use crate::HandIn;
use crate::names::is_number;
use crate::people::{group_key, name_words, names_agree};
use crate::roster::{PARTICIPANT, Roster, RosterStudent};
use std::collections::{BTreeMap, BTreeSet};

const NO_HAND_IN: &str =
    "No hand-in was found for this student. If there is one, such as a group's, enter the grade by hand.";
const UNMATCHED_HAND_IN: &str = "A hand-in in another row may be this student's. Enter the grade by hand.";

/// The position of a student in the export, or else the reason why there is none, with advice.
pub type RosterMatch = Result<usize, String>;

/// An export can contradict an ID only if it has IDs of the same kind.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum IdKind {
    Participant,
    Number,
    Address,
    Login,
}

impl IdKind {
    fn of(id: &str) -> Self {
        match id {
            _ if id.starts_with(PARTICIPANT) => Self::Participant,
            _ if is_number(id) => Self::Number,
            _ if id.contains('@') => Self::Address,
            _ => Self::Login,
        }
    }
}

/// The students to whom a hand-in may belong. Without a doubt, it belongs to all of them.
struct HandInOwners {
    positions: BTreeSet<usize>,
    doubt: Option<String>,
}

impl HandInOwners {
    fn unsure(positions: BTreeSet<usize>, doubt: &str) -> Self {
        Self { positions, doubt: Some(doubt.to_owned()) }
    }

    fn one_of(positions: BTreeSet<usize>) -> Self {
        match positions.len() {
            0 => Self::unsure(positions, "No student or group in the export has this name"),
            1 => Self { positions, doubt: None },
            _ => Self::unsure(positions, "Several students in the export fit this hand-in"),
        }
    }
}

pub struct MatchedHandIn {
    pub hand_in: HandIn,
    pub found: RosterMatch,
}

/// Gives each hand-in the name and ID of its student, copies a group's for each member, and adds the other students.
pub fn join(roster: &Roster, hand_ins: Vec<HandIn>) -> Vec<MatchedHandIn> {
    let index = StudentIndex::new(&roster.students);
    let owners: Vec<HandInOwners> = hand_ins.iter().map(|hand_in| index.owners(hand_in)).collect();
    let mut claims = vec![0; roster.students.len()];
    for position in owners.iter().flat_map(|owners| &owners.positions) {
        claims[*position] += 1;
    }
    let mut joined = Vec::new();
    let mut listed = BTreeSet::new();
    for (hand_in, HandInOwners { positions, doubt }) in hand_ins.into_iter().zip(owners) {
        if let Some(doubt) = doubt {
            joined.push(MatchedHandIn { hand_in, found: Err(format!("{doubt}. Enter the grade by hand.")) });
            continue;
        }
        for &position in &positions {
            let HandIn { student, id, .. } = roster.students[position].empty_hand_in();
            let hand_in = HandIn { student, id, ..hand_in.clone() };
            joined.push(MatchedHandIn { hand_in, found: index.confirm(position, claims[position]) });
        }
        listed.extend(positions);
    }
    for (position, student) in roster.students.iter().enumerate() {
        if !listed.contains(&position) && !student.id.is_empty() {
            let reason = if claims[position] == 0 { NO_HAND_IN } else { UNMATCHED_HAND_IN };
            joined.push(MatchedHandIn { hand_in: student.empty_hand_in(), found: Err(reason.to_owned()) });
        }
    }
    joined
}

#[derive(Default)]
struct PositionsByKey(BTreeMap<String, BTreeSet<usize>>);

impl PositionsByKey {
    fn add(&mut self, key: String, position: usize) {
        if !key.is_empty() {
            self.0.entry(key).or_default().insert(position);
        }
    }

    fn get(&self, key: &str) -> BTreeSet<usize> {
        self.0.get(key).cloned().unwrap_or_default()
    }
}

/// With these maps, the time for matching grows only with the size of the class.
#[derive(Default)]
struct StudentIndex<'a> {
    students: &'a [RosterStudent],
    by_id: PositionsByKey,
    by_login: PositionsByKey,
    by_name: PositionsByKey,
    by_group: PositionsByKey,
    id_kinds: BTreeSet<IdKind>,
}

impl<'a> StudentIndex<'a> {
    fn new(students: &'a [RosterStudent]) -> Self {
        let mut index = Self { students, ..Self::default() };
        for (position, student) in students.iter().enumerate() {
            index.by_id.add(student.id.to_lowercase(), position);
            index.by_name.add(name_words(&student.name).join(" "), position);
            index.by_group.add(group_key(&student.group), position);
            for login in &student.logins {
                index.by_login.add(login.to_lowercase(), position);
            }
            let ids = student.logins.iter().chain([&student.id]).filter(|id| !id.is_empty());
            index.id_kinds.extend(ids.map(|id| IdKind::of(id)));
        }
        index
    }

    fn owners(&self, hand_in: &HandIn) -> HandInOwners {
        let mut owners = self.group(hand_in).unwrap_or_else(|| self.person(hand_in));
        for typed in &hand_in.typed_names {
            let named = self.named(typed);
            if !named.is_empty() && named.is_disjoint(&owners.positions) {
                owners.doubt.get_or_insert(format!("A graded file was saved under the name of {typed}"));
            }
        }
        owners
    }

    /// The number in the folder of a group is the group's own, so it says nothing about a participant.
    fn group(&self, hand_in: &HandIn) -> Option<HandInOwners> {
        if !hand_in.is_from_moodle {
            return None;
        }
        let members = self.by_group.get(&group_key(&hand_in.student));
        let group = &self.students[*members.first()?].group;
        let person = self.person(hand_in);
        let doubt = if person.doubt.is_none() && person.positions != members {
            "Both a student and a group have this name"
        } else if hand_in.id.is_empty() {
            "Moodle uses this folder for all students who are not in exactly one group"
        } else if members.iter().any(|member| self.students[*member].group != *group) {
            "Several groups in the export fit this hand-in"
        } else if members.iter().any(|member| self.students[*member].lacks_submission) {
            "The export says that a member of this group has no submission"
        } else {
            return Some(HandInOwners { positions: members, doubt: None });
        };
        Some(HandInOwners::unsure(members, doubt))
    }

    fn person(&self, hand_in: &HandIn) -> HandInOwners {
        let prefix = if hand_in.is_from_moodle { PARTICIPANT } else { "" };
        let id = format!("{prefix}{}", hand_in.id);
        if !hand_in.id.is_empty() && self.id_kinds.contains(&IdKind::of(&id)) {
            return self.person_with_id(&id.to_lowercase(), &hand_in.student);
        }
        let mut owners = HandInOwners::one_of(self.named(&hand_in.student));
        if owners.positions.is_empty() && hand_in.id.is_empty() && hand_in.may_have_program() {
            owners.positions = self.named_in_part(&hand_in.student);
        }
        owners
    }

    fn person_with_id(&self, id: &str, name: &str) -> HandInOwners {
        let with_id = &self.by_id.get(id) | &self.by_login.get(id);
        let mut agreeing = with_id.clone();
        agreeing.retain(|position| has_name(&self.students[*position], name));
        match with_id.first() {
            None => HandInOwners::unsure(with_id, "No student in the export has this ID"),
            Some(&other) if agreeing.is_empty() => {
                let other = &self.students[other].name;
                let doubt = format!(
                    "The export has this ID for {other}, so the hand-in may be a group's or another student's"
                );
                HandInOwners::unsure(with_id, &doubt)
            }
            Some(_) => HandInOwners::one_of(agreeing),
        }
    }

    fn named(&self, name: &str) -> BTreeSet<usize> {
        &self.by_login.get(&name.to_lowercase()) | &self.by_name.get(&name_words(name).join(" "))
    }

    /// A loose file such as `Ann Lee-part2.py` gets a row of its own, but may be a part of Ann Lee's work.
    fn named_in_part(&self, name: &str) -> BTreeSet<usize> {
        let separators = name.match_indices(['-', '_', ' ', '.']);
        let parts = separators.flat_map(|(offset, _)| [&name[..offset], &name[offset + 1..]]);
        parts.flat_map(|part| self.named(part)).collect()
    }

    fn confirm(&self, position: usize, claims: usize) -> RosterMatch {
        if claims > 1 {
            return Err(format!(
                "{claims} hand-ins may be this student's. Keep one of them, or enter the grade by hand."
            ));
        }
        if self.by_id.get(&self.students[position].id.to_lowercase()).len() != 1 {
            return Err("The export has no unique ID for this student. Enter the grade by hand.".to_owned());
        }
        Ok(position)
    }
}

/// Some platforms give only a login. Older versions of Moodle put the group before the name of each member.
fn has_name(student: &RosterStudent, name: &str) -> bool {
    let is_blind = name.starts_with(PARTICIPANT) && name == student.id;
    is_blind
        || student.logins.iter().any(|login| login.eq_ignore_ascii_case(name))
        || names_agree(name, &student.name)
        || names_agree(name, &format!("{} {}", student.group, student.name))
}
