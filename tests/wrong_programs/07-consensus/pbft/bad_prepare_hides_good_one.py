# A bad prepare hides a good one of the same node.
def is_certificate(certificate: dict) -> bool:
    first = certificate["pre_prepare"]
    signer = primary(first["view"])
    if not is_signed(first, "pre_prepare") or first["node"] != signer:
        return False
    backups = {
        prepare["node"]
        for prepare in {it["node"]: it for it in certificate["prepares"]}.values()
        if is_signed(prepare, "prepare")
        and all(prepare[k] == first[k] for k in ["view", "number", "request"])
    }
    return len(backups - {signer}) >= 2 * F


def carry_over(view_changes: list[dict]) -> list:
    prepared = [
        certificate["pre_prepare"]
        for change in view_changes
        for certificate in change["certificates"]
        if is_certificate(certificate)
    ]
    prepared.sort(key=lambda message: message["view"])
    requests = {message["number"]: message["request"] for message in prepared}
    return [requests.get(n + 1) for n in range(max(requests, default=0))]


def is_valid_new_view(message: dict) -> bool:
    changes = message["view_changes"]
    return (
        all(is_signed(change, "view_change") for change in changes)
        and all(change["view"] == message["view"] for change in changes)
        and len({change["node"] for change in changes}) > 2 * F
        and message["requests"] == carry_over(changes)
    )
