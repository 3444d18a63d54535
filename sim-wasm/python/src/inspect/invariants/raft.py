# The invariants of Raft, after Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014.
#
# A right node may lose its latest changes in a crash. So across a restart, a rule demands only what another node has
# counted on: the votes of a leader, a committed entry, or a match index.


def _sim_is_same(one: Any, other: Any) -> bool:
    """A message or a file turns a tuple into a list, and a key into a text."""
    if one == other:
        return True
    if isinstance(one, (list, tuple)) and isinstance(other, (list, tuple)):
        return len(one) == len(other) and all([_sim_is_same(a, b) for a, b in zip(one, other)])
    if type(one) is type(other) and hasattr(one, "_sim_about"):
        return _sim_is_same(_sim_shared_fields(one, other), _sim_shared_fields(other, one))
    if isinstance(one, dict) and isinstance(other, dict):
        by_text = {str(key): value for key, value in other.items()}
        return len(one) == len(other) and all([_sim_is_same(value, by_text.get(str(key), ...)) for key, value in one.items()])
    return False


class _SimRaftState:
    def __init__(self, node: Any, readers: tuple) -> None:
        term, is_leader, vote, log, first_index, commit, match = readers
        self.id = node.id
        self.restarts = node.restarts
        self.term = term(node)
        self.is_leader = is_leader(node)
        self.vote = vote(node) if vote else None
        self.log = log(node) if log else []
        self.first = first_index(node) if first_index else 1
        self.last = self.first + len(self.log) - 1
        self.commit = commit(node) if commit else 0
        self.match = match(node) if match and self.is_leader else None

    def has(self, index: int, entry: Any) -> bool:
        """A snapshot counts as the entries that it replaces."""
        return index < self.first or (index <= self.last and _sim_is_same(self.log[index - self.first], entry))

    def first_difference(self, old: Any) -> int:
        index = max(self.first, old.first)
        kept = old.log[index - old.first:]
        if kept == self.log[index - self.first:][:len(kept)]:
            return index + len(kept)
        while index <= old.last and self.has(index, old.log[index - old.first]):
            index += 1
        return index


class _SimRaftGroup:
    """Each rule gets a node's state before and after a step, and returns a message if it is broken.

    For a node's first step, both are the same object.
    """

    def __init__(self, entry_term: Any) -> None:
        self.entry_term = entry_term
        self.states = {}
        self.leaders = {}  # By term.
        self.entries = {}  # By index and term: the entry, and the node that had it first.
        self.previous_terms = {}  # By index and term: the term of the entry before.
        self.committed = {}  # By index: the entry, the term of its commit, and the node that committed it first.
        self.last_committed = None
        self.changed_from = 0  # The first index that the step has changed.

    def election_safety(self, old: Any, new: Any) -> str | None:
        if new.is_leader and self.leaders[new.term] != new.id:
            return f"{self.leaders[new.term]} and {new.id} have both been the leader of term {new.term}."

    def terms_only_grow(self, old: Any, new: Any) -> str | None:
        if new.term < old.term and new.restarts == old.restarts:
            return f"{new.id} went from term {old.term} back to term {new.term}."

    def votes_stay(self, old: Any, new: Any) -> str | None:
        is_same_term = new.term == old.term and new.restarts == old.restarts
        if is_same_term and old.vote and new.vote not in (old.vote, self.leaders.get(new.term, old.vote)):
            return f"{new.id} had voted for {old.vote} in term {new.term}, but its vote is now {new.vote}."
        if self.leaders:
            term = max(self.leaders)
            leader = self.leaders[term]
            voters = [state.id for state in self.states.values() if state.term > term or (state.term, state.vote) == (term, leader)]
            if 2 * len(voters) <= len(self.states):
                return f"{leader} became the leader of term {term}, but only {len(voters)} of {len(self.states)} nodes have that vote or a later term."

    def leader_append_only(self, old: Any, new: Any) -> str | None:
        has_led = old is not new and old.is_leader and (old.term, old.restarts) == (new.term, new.restarts)
        if has_led and new.is_leader and self.changed_from <= old.last:
            return f"The leader {new.id} removed or changed its entry at index {self.changed_from}."

    def log_matching(self, old: Any, new: Any) -> str | None:
        for index in range(self.changed_from, new.last + 1):
            entry = new.log[index - new.first]
            key = (index, self.entry_term(entry))
            known, owner = self.entries.setdefault(key, (entry, new.id))
            if not _sim_is_same(known, entry):
                return f"At index {index}, {new.id} has {entry}, but {owner} had another entry of the same term: {known}."
            if index > new.first:
                term = self.entry_term(new.log[index - new.first - 1])
                if self.previous_terms.setdefault(key, term) != term:
                    return f"{new.id} has the same entry at index {index} as {owner} had, but another entry before it."

    def state_machine_safety(self, old: Any, new: Any) -> str | None:
        if new.commit > new.last:
            return f"The commit index of {new.id} is {new.commit}, but its log ends at index {new.last}."
        if new.commit < old.commit and new.restarts == old.restarts:
            return f"The commit index of {new.id} went from {old.commit} back to {new.commit}."
        for index in self.newly_committed(old, new):
            entry, _, owner = self.committed[index]
            if not new.has(index, entry):
                return f"At index {index}, {new.id} has committed {new.log[index - new.first]}, but {owner} committed {entry}."

    def leader_completeness(self, old: Any, new: Any) -> str | None:
        if new.is_leader:
            for index, (entry, term, owner) in self.committed.items():
                if term < new.term and not new.has(index, entry):
                    return f"{new.id} leads term {new.term} without the entry at index {index}, which {owner} committed in term {term}."

    def committed_on_a_majority(self, old: Any, new: Any) -> str | None:
        index = self.last_committed
        if index is None:
            return None
        entry, _, owner = self.committed[index]
        if (owner == new.id and old.commit < index) or self.changed_from <= old.last or new.last < old.last:
            count = self.count_copies(index, entry)
            if 2 * count <= len(self.states):
                return f"{owner} committed the entry at index {index}, but only {count} of {len(self.states)} nodes have it."

    def commits_in_own_term(self, old: Any, new: Any) -> str | None:
        if old.is_leader and new.is_leader and max(old.commit + 1, new.first) <= new.commit <= new.last:
            entry = new.log[new.commit - new.first]
            if self.entry_term(entry) != new.term and self.count_copies(new.commit, entry) < len(self.states):
                return f"{new.id} leads term {new.term}, but moved its commit index to {new.commit}, an entry of term {self.entry_term(entry)}."

    def match_index_is_true(self, old: Any, new: Any) -> str | None:
        if new.is_leader:
            known = old.match if old.is_leader and old.term == new.term else {}
            pairs = [(new, self.states[name]) for name, index in new.match.items() if index != known.get(name) and name in self.states]
        elif new.restarts != old.restarts or self.changed_from <= old.last:
            pairs = [(state, new) for state in self.states.values() if state.is_leader and new.id in state.match]
        else:
            return None
        for leader, follower in pairs:
            index = leader.match[follower.id]
            if follower is leader or follower.term > leader.term or index < leader.first:
                continue
            claim = f"The leader {leader.id} of term {leader.term} has the match index {index} for {follower.id}"
            if follower.term < leader.term:
                return f"{claim}, but {follower.id} is in term {follower.term}."
            if index > leader.last or not follower.has(index, leader.log[index - leader.first]):
                return f"{claim}, but they don't have the same entry there."

    def count_copies(self, index: int, entry: Any) -> int:
        return len([state for state in self.states.values() if state.has(index, entry)])

    def newly_committed(self, old: Any, new: Any) -> range:
        return range(max(new.first, min(old.commit + 1, self.changed_from)), min(new.commit, new.last) + 1)

    def remember(self, old: Any, new: Any) -> int:
        """Returns the parts of the state that the step has changed."""
        self.states[new.id] = new
        changes = 0
        if old is new or old.term != new.term or old.vote != new.vote or old.is_leader != new.is_leader or old.restarts != new.restarts:
            changes |= _sim_ROLE
            if new.is_leader:
                self.leaders.setdefault(new.term, new.id)
        self.changed_from = new.last + 1
        if old is new or old.first != new.first or (old.log is not new.log and old.log != new.log):
            changes |= _sim_LOG
            self.changed_from = new.first if old is new else new.first_difference(old)
        if old.restarts != new.restarts and len(self.states) == 1:
            # A node without peers may lead a term before its sync, and so again after a crash, with other entries.
            self.entries = {}
            self.previous_terms = {}
        if old.commit != new.commit or self.changed_from <= new.commit:
            changes |= _sim_COMMIT
            for index in self.newly_committed(old, new):
                if index not in self.committed:
                    self.committed[index] = (new.log[index - new.first], new.term, new.id)
                    self.last_committed = max(index, self.last_committed or 0)
        return changes | _sim_MATCH if old.match != new.match else changes


_sim_ROLE, _sim_LOG, _sim_COMMIT, _sim_MATCH = 1, 2, 4, 8


def _sim_raft_invariants(
    *, term: Any, is_leader: Any, vote: Any = None, log: Any = None, entry_term: Any = None, first_index: Any = None,
    commit: Any = None, match: Any = None, group: Any = None,
) -> None:
    # Each rule has the arguments that it needs, and the changes after which it runs.
    table = [
        ("election_safety", True, _sim_ROLE),
        ("terms_only_grow", True, _sim_ROLE),
        ("votes_stay", vote, _sim_ROLE),
        ("leader_append_only", log, _sim_LOG),
        ("log_matching", log and entry_term, _sim_LOG),
        ("state_machine_safety", log and commit, _sim_COMMIT),
        ("leader_completeness", log and commit, _sim_ROLE),
        ("committed_on_a_majority", log and commit, _sim_LOG | _sim_COMMIT),
        ("commits_in_own_term", log and commit and entry_term, _sim_COMMIT),
        ("match_index_is_true", log and match, _sim_ROLE | _sim_LOG | _sim_MATCH),
    ]
    rules = [(name, getattr(_SimRaftGroup, name), changes) for name, needs, changes in table if needs and _sim_is_selected(name)]
    readers = (term, is_leader, vote, log, first_index, commit, match)
    groups = {}

    def check(node: Any) -> None:
        key = group(node) if group else ""
        # A node that has restarted may still be loading its files, so its earlier state counts.
        if key is None or (node.restarts and not node.has_sent):
            return
        members = groups.get(key) or groups.setdefault(key, _SimRaftGroup(entry_term))
        new = _SimRaftState(node, readers)
        old = members.states.get(new.id, new)
        changes = members.remember(old, new)
        if changes:
            for name, rule, trigger in rules:
                if not changes & trigger:
                    continue
                message = rule(members, old, new)
                if message:
                    _sim_broken(name, message)

    for rule in rules:
        _sim_checks("raft_invariants", rule[0])
    _sim_register("raft_invariants", ["node"], lambda: (_sim_step_node,), check)
