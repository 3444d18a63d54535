"""The storage service and an attacker present certificate chains."""
import json

from lib.evidence import happened
from lib.inputs import large, names
from lib.security import ask, configure, expect, expect_error, got, public_key, secret
from sim import clock, cluster, crypto, random, scenario, sleep, uniform

CAS, NAME, ROOT, DATES, GOOD = "only-cas-sign", "right-name", "leads-to-root", "valid-now", "good-chains-accepted"
SERVICE, BAD, EXPIRED, UNKNOWN = "storage.example", 42, 45, 48
ROOTS = [{"subject": name, "seed": secret()} for name in ["Root A", "Root B"]]


def issue(parent, subject, **changes):
    """Returns the new owner, with its private `seed` and its `chain`. A subject that ends in CA gets `ca`."""
    seed, second, is_ca = secret(), int(clock.true_time()) // 1000, subject.endswith("CA")
    fields = {
        "subject": subject, "issuer": parent["subject"], "names": [] if is_ca else [subject], "key": public_key(seed),
        "ca": is_ca, "path_len": None, "not_before": second - 3600, "not_after": second + 3600, **changes,
    }
    signature = crypto.ed25519_sign(parent["seed"], json.dumps(list(fields.values())))
    return {"subject": subject, "seed": seed, "chain": [{**fields, "signature": signature.hex()}] + parent.get("chain", [])}


def chain_below(parent, *path_lens):
    """A chain for the service, through one CA for each `path_len`, from the top down."""
    for number, path_len in enumerate(path_lens):
        parent = issue(parent, f"Level {number + 1} CA", path_len=path_len)
    return issue(parent, SERVICE)["chain"]


async def setup(count):
    nodes = cluster(nodes=count, clients=uniform(5, 20))
    await configure(nodes, roots={root["subject"]: public_key(root["seed"]) for root in ROOTS})
    return nodes


async def accepted(node, chain, what):
    op = await ask("storage", node, "certificate", service=SERVICE, chain=chain)
    expect(GOOD, got(op, "key") == chain[0]["key"], op, f"sent a correct chain {what}", "certificate_ok with the leaf's key")


async def refused(name, code, node, chain, flaw):
    op = await ask("mallory", node, "certificate", service=SERVICE, chain=chain)
    # An empty chain has neither a leaf nor a trusted root, so both alerts fit.
    code = UNKNOWN if not chain and op.code == UNKNOWN else code
    expect_error(name, code, op, f"sent a chain for {SERVICE} {flaw}")


@scenario("Mallory issues her own certificates", checks=[CAS, GOOD], seeds=1)
async def self_made():
    await setup(1)
    company = issue(ROOTS[0], "Company CA")
    await accepted("n1", chain_below(company), "with one intermediate CA")
    await refused(CAS, BAD, "n1", chain_below(issue(company, "mallory.example")), "whose leaf is signed by mallory.example, which is no CA")
    await refused(CAS, BAD, "n1", chain_below(issue(ROOTS[0], "mallory.example"), None), "whose CA is signed by mallory.example, which is no CA")
    for path_lens in [(0, None), (1, 5, 0), (None, 0, 0)]:
        await refused(CAS, BAD, "n1", chain_below(ROOTS[0], *path_lens), f"whose CAs have the path_len values {path_lens}, from the top down")
    for path_lens in [(), (0,), (1, 0), (2, None, 0), (None, None, None)]:
        await accepted("n1", chain_below(ROOTS[1], *path_lens), f"from Root B whose CAs have the path_len values {path_lens}, from the top down")
    happened(operations=12)


@scenario("Chains have wrong names, signatures and roots", checks=[NAME, ROOT, GOOD], seeds=1)
async def wrong_chains():
    nodes = await setup(2)
    company, fake = issue(ROOTS[0], "Company CA"), {"subject": "Root A", "seed": secret()}
    leaf, intermediate = chain_below(company)
    await accepted("n1", issue(company, "Storage", names=["files.example", SERVICE])["chain"], "whose leaf has two names")
    await accepted("n2", [leaf, intermediate], "with one intermediate CA")
    fake_root = issue(fake, "Root A", ca=True, key=public_key(fake["seed"]))["chain"]
    own = issue(fake, "Company CA")
    for name, code, chain, flaw in [
        (NAME, BAD, [], "that is empty"),
        (NAME, BAD, issue(company, "mallory.example")["chain"], "whose leaf is for mallory.example"),
        (NAME, BAD, issue(company, f"{SERVICE}.mallory.example")["chain"], f"whose leaf is for {SERVICE}.mallory.example"),
        (NAME, BAD, issue(company, f"my{SERVICE}")["chain"], f"whose leaf is for my{SERVICE}"),
        (NAME, BAD, issue(company, SERVICE, names=["mallory.example"])["chain"], "whose leaf has that name only as its subject"),
        (NAME, BAD, issue(issue(ROOTS[0], "Shop CA", names=[SERVICE]), "shop.example")["chain"], "in which only the CA has that name"),
        (ROOT, BAD, [{**leaf, "key": public_key(secret())}, intermediate], "with her own key in the signed leaf"),
        (ROOT, BAD, [chain_below(own)[0], intermediate], "whose leaf isn't signed by the CA that follows it"),
        (ROOT, BAD, chain_below(own), "whose CA names Root A as its issuer, but isn't signed by it"),
        (ROOT, BAD, chain_below(fake) + fake_root, "that ends with her own certificate named Root A"),
        (ROOT, BAD, issue(company, SERVICE, issuer="Other CA")["chain"], "whose leaf's issuer isn't the next subject"),
        (ROOT, BAD, issue(ROOTS[1], SERVICE, issuer="Root A")["chain"], "that names Root A, but is signed by Root B"),
        (ROOT, UNKNOWN, chain_below({"subject": "Root M", "seed": secret()}, 0), "from Root M, which isn't in the trust store"),
        (ROOT, UNKNOWN, [leaf], "without its intermediate CA"),
    ]:
        await refused(name, code, random.choice(nodes), chain, flaw)
    happened(operations=18)


@scenario("Certificates begin and expire", checks=[DATES, GOOD])
async def validity():
    nodes = await setup(2)
    for node in nodes:
        clock.skew(node, random.randint(-1000, 1000))
    for node, part in zip(random.sample(nodes, 2), ["leaf", "intermediate CA"]):
        first = int(clock.read(node)) // 1000 + 2
        dates = {"not_before": first, "not_after": first + 1}
        parent = issue(ROOTS[0], "Company CA", **({} if part == "leaf" else dates))
        chain = issue(parent, SERVICE, **(dates if part == "leaf" else {}))["chain"]
        for offset, when in [(-1, "before its not_before"), (0, "of its not_before"), (1, "of its not_after"), (2, "after its not_after")]:
            await sleep(max(0, (first + offset) * 1000 + 500 - clock.read(node)))
            what = f"whose {part} was in the second {when}, by {node}'s clock"
            await (accepted(node, chain, what) if offset in (0, 1) else refused(DATES, EXPIRED, node, chain, what))
    happened(operations=10)


@scenario("Long chains have a flaw in the middle, and an accepted chain returns with changes", checks=[CAS, NAME, ROOT, DATES, GOOD], seeds=1)
async def long_chains():
    await setup(1)
    service, top = f"{secret(4).hex()}.example", ROOTS[0]
    for level in range(10):
        top = issue(top, f"Level {level} CA")
    for name, code, changes in [
        (GOOD, None, {}), (CAS, BAD, {"ca": False}), (ROOT, BAD, {"issuer": "Other CA"}), (DATES, EXPIRED, {"not_after": 1}),
    ]:
        chain = issue(issue(issue(top, "Middle CA", **changes), "Team CA"), service)["chain"]
        op, action = await ask("storage", "n1", "certificate", service=service, chain=chain), f"sent a chain of 13 for {service}"
        if code:
            expect_error(name, code, op, f"{action}, whose third certificate has {changes}")
        else:
            expect(name, got(op, "key") == chain[0]["key"], op, f"{action}, without a flaw", "certificate_ok with the leaf's key")
    company, seed = issue(ROOTS[0], "Company CA", not_before=0, not_after=2**33), secret()
    leaf, ca = issue(company, "Storage", names=[*names(large()), SERVICE], not_before=0, not_after=2**33)["chain"]
    for name, chain, flaw in [
        (ROOT, [{**leaf, "key": public_key(seed)}, ca], "with her own key in a leaf that n1 had accepted"),
        (ROOT, [chain_below({**company, "seed": seed})[0], {**ca, "key": public_key(seed)}], "with her own key in a CA that n1 had accepted"),
        (CAS, chain_below(issue(issue(ROOTS[0], "Company CA", path_len=0), "Company CA")), "with a CA below one of the same name and path_len 0"),
        (NAME, issue(company, "Storage", names=["*.example", "example", ""])["chain"], "whose leaf is for *.example and example"),
    ]:
        await accepted("n1", [leaf, ca], "with over 100 names and a very long validity")
        await refused(name, BAD, "n1", chain, flaw)
    op = await ask("mallory", "n1", "certificate", service=service, chain=[leaf, ca])
    expect_error(NAME, BAD, op, f"sent the accepted chain of {SERVICE} for {service}")
    happened(operations=5)
