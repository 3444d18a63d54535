# Neither the controller's cache nor a server's compacted revision may go back.
@scenario("The controller lists again at a server that lags", checks=["cache-is-current"], seeds=1)
async def probe_stale_listing():
    etcd = start_controller()
    await connect(etcd, "n1")
    await etcd.call(txn(put("pods/db", "running")))
    await sleep(20)
    etcd.lagging.add("n3")
    await etcd.call(txn(delete("pods/db")))
    await sleep(20)
    net.cut("controller", "n1")
    for value in "12":
        await etcd.call(txn(put("nodes/x", value)))
    await etcd.call({"type": "compact", "revision": 5})
    await connect(etcd, "n2", 0)
    await wait_for(delivered="watch_response", timeout=100)
    net.cut("controller", "n2")
    await connect(etcd, "n3", 300)
    expect_cache(etcd, "n2 canceled the watch, and n3 has missed the deletion of pods/db.")
    happened(operations=5, cuts=2)


@scenario("An older compaction arrives again", checks=["compacted-refused"], seeds=1)
async def probe_older_compaction():
    etcd = Etcd()
    for value in "1234":
        await etcd.call(txn(put("pods/db", value)))
    for revision in [2, 5, 2]:
        await etcd.call({"type": "compact", "revision": revision})
    await Watch("n1", "pods/", 3).expect(["canceled"])
    happened(operations=7)
