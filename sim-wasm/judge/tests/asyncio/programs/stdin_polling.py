# A node without a library that polls its input.
import json
import select
import sys
import time

waiting = []
while True:
    if select.select([sys.stdin], [], [], 0)[0]:
        waiting.append((time.time() + 0.02, json.loads(sys.stdin.readline())))
    elif waiting and waiting[0][0] <= time.time():
        request = waiting.pop(0)[1]
        body = request["body"] | {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"]}
        print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}))
    else:
        time.sleep(0.005)
