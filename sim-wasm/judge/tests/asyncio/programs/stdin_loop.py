# A node without a library that loops over its input.
import json
import sys

count = 0
for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    print(line.strip(), file=sys.stderr)
    response = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "init":
        name = body["node_id"]
    elif body["type"] == "echo":
        response["echo"] = body["echo"]
    else:
        count += 1
        response["id"] = f"{name}/{count}"
    print(json.dumps({"src": name, "dest": request["src"], "body": response}), flush=True)
