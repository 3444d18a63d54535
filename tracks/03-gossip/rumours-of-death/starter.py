def accuse(name):
    """Nobody got a response from this member.

    If it is alive in `members`, it becomes a suspect.

    Keep its incarnation number: only the member itself may raise it.
    """


def bury():
    """Declare every member dead that has been a suspect for SUSPICION
    ms. This runs once per period.
    """


def learn(update):
    """Handle news from another node, for example
    {"name": "n3", "state": "suspect", "incarnation": 2}.

    It is newer than the entry in `members` if its `incarnation` is
    greater, or if `incarnation` is equal and its state comes later in
    ORDER. Ignore it if it isn't newer. Otherwise call `refute` if it is
    about this node, or else `believe`.
    """


def refute(update):
    """Another node says that this node is suspect or dead.

    Announce that it is alive, with a greater `incarnation`.
    """
