"""Draws a task's picture, and reports if a lost message has the effect of one that has arrived."""
from typing import Any

from lib.run_queries import scanned, unanswered

CHECKS_MAX = 6
# The number of lost messages at each check so far.
checked = [0]


def drawn_with(run: Any, messages: list[dict]) -> Any:
    """Draws the run as if it had these messages."""
    real, run.messages = run.messages, [dict(message) for message in messages]
    scanned.clear()
    unanswered.clear()
    try:
        return PICTURE(run)  # noqa: F821  # pyright: ignore[reportUndefinedVariable]
    finally:
        run.messages = real


def is_about_sending(picture: Any) -> bool:
    """Returns whether a picture says in its title or its note that it shows what was sent."""
    return isinstance(picture, dict) and " sent" in f" {picture.get('title')} {picture.get('note')}".lower()


def parts_of(picture: Any) -> list:
    """Returns the pictures of a drawing that claim more than that something was sent."""
    return [part for part in (picture if isinstance(picture, list) else [picture]) if not is_about_sending(part)]


def check_lost_messages(run: Any) -> Any:
    """Compares three pictures whenever the number of lost messages has doubled."""
    lost = [message for message in run.messages if message["lost"]]
    if len(checked) > CHECKS_MAX or len(lost) <= 2 * checked[-1]:
        return None
    checked.append(len(lost))
    arrived = [{**sent, "lost": False, "arrived": min(run.now, sent["sent"] + 1)} if sent["lost"] else sent for sent in run.messages]
    real = parts_of(drawn_with(run, run.messages))
    unsent = [sent for sent in run.messages if not sent["lost"]]
    if real == parts_of(drawn_with(run, arrived)) and real != parts_of(drawn_with(run, unsent)):
        return {"lost": sorted({str(message["body"].get("type")) for message in lost}), "at": run.now}
    return None
