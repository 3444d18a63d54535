# A node without a library that reads its input beside tasks.
import asyncio
import json
import sys


async def respond(request):
    await asyncio.sleep(0.05)
    body = {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"], "echo": request["body"].get("echo")}
    json.dump({"src": request["dest"], "dest": request["src"], "body": body}, sys.stdout)
    sys.stderr.write("almost sent\n")
    sys.stdout.write("\n")


async def main():
    while line := await asyncio.get_running_loop().run_in_executor(None, sys.stdin.readline):
        asyncio.create_task(respond(json.loads(line)))


asyncio.run(main())
