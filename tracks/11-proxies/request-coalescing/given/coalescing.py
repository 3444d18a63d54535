"""A cache with variants. Each miss goes to your function `fetch`."""
from sim import mailbox

HIT_FOR_MISS_MS = 2000

cache: dict[str, dict[tuple, Entry]] = {}  # by path, then by variant
flights: dict[str, list] = {}  # by path: the mailboxes of the waiters
uncacheable_until: dict[str, int] = {}  # by path: a time of now()


async def handle(request: dict) -> dict:
    return lookup(request) or await fetch(request)


def lookup(request: dict) -> dict | None:
    """Return a fresh response that fits the request, or None."""
    for key, entry in cache.get(request["path"], {}).items():
        fits = key == variant(request, entry.response)
        if fits and now() < entry.expires_at:
            return entry.response
    return None


def is_cacheable(response: dict) -> bool:
    """Replace the general rule: no waiter can use a page with max-age=0."""
    rules = directives(response)
    is_forbidden = "private" in rules or "no-store" in rules
    is_page = response["status"] == 200
    return is_page and rules.get("max-age", 0) > 0 and not is_forbidden


def store(request: dict, response: dict) -> bool:
    """Keep the response if it is cacheable, and return whether it is."""
    if not is_cacheable(response):
        return False
    variants = cache.setdefault(request["path"], {})
    variants[variant(request, response)] = Entry(response)
    return True


def variant(request: dict, response: dict) -> tuple:
    names = split_list(response["headers"].get("vary", ""))
    return tuple(request["headers"].get(name) for name in names)
