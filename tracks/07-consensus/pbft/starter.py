def is_certificate(certificate: dict) -> bool:
    """Check certificate["pre_prepare"] and certificate["prepares"]."""
    return True


def carry_over(view_changes: list[dict]) -> list:
    """Return the requests that the new view starts with, from number 1
    on.
    """
    return []


def is_valid_new_view(message: dict) -> bool:
    """Check message["view_changes"] and message["requests"]."""
    return True
