#!/usr/bin/env python3
"""Times membership changes of corosync on the cluster made by cluster.sh.

  failure.py LABEL TRANSPORT "totem extra lines" REPS [tests]

tests: comma list out of kill3,kill1,term3,restart3,cut3,heal3 (default all).
For each test: seconds from the event to the "Members[n]" line of the quorum
service in the log of each surviving node (log stamps have ~4 ms grain), and,
for kills and cuts, to the configuration-change callback of a CPG process.
Prints one key=value line per observation.
"""
import datetime, os, re, signal, subprocess, sys, time

here = os.path.dirname(os.path.abspath(__file__))
C = os.path.join(here, "cluster.sh")
D = os.environ.get("CLBENCH", os.path.join(os.environ.get("TMPDIR", "/tmp"), "clbench"))
B = os.environ.get("CPG_BENCH", "./cpg_bench")
label, transport, extra, reps = sys.argv[1:5]
tests = (sys.argv[5] if len(sys.argv) > 5 else "kill3,restart3,kill1,restart1,term3,restart3,cut3,heal3").split(",")


def sh(*a, **k):
    return subprocess.run([C, *map(str, a)], timeout=60, **k)


LINE = re.compile(r"^(\w{3}) (\d+) (\d\d):(\d\d):(\d\d)\.(\d+) .*\[QUORUM\] Members\[(\d+)\]")


def members(node, since):
    out = []
    with open(f"{D}/node{node}/log/corosync.log") as f:
        for l in f:
            m = LINE.match(l)
            if m:
                mon, day, h, mi, s, ms, n = m.groups()
                t = datetime.datetime.strptime(f"{datetime.datetime.now().year} {mon} {day} {h}:{mi}:{s}", "%Y %b %d %H:%M:%S").timestamp() + float("0." + ms)
                if t >= since - 0.005:
                    out.append((t, int(n)))
    return out


def wait(node, n, since, limit=40):
    end = time.time() + limit
    while time.time() < end:
        for t, m in members(node, since):
            if m == n:
                return t - since
        time.sleep(0.05)
    return None


def watchers(nodes):
    w = {}
    for k in nodes:
        f = open(f"{D}/node{k}/watch", "w")
        pid = open(f"{D}/node{k}/holder.pid").read().strip()
        w[k] = subprocess.Popen(["nsenter", "-t", pid, "-m", "-n", "-u", "--", B, "watch", "-g", "w"], stdout=f)
    return w


def cpg_seen(node, n, since):
    best = None
    for l in open(f"{D}/node{node}/watch"):
        p = l.split()
        if len(p) > 1 and float(p[0]) >= since and p[1] == f"members={n}" and best is None:
            best = float(p[0]) - since
    return best


def report(rep, test, obs):
    print(f"label={label} transport={transport} rep={rep} test={test} " + " ".join(f"{k}={v:.3f}" if v is not None else f"{k}=none" for k, v in obs.items()), flush=True)


def full(n=3):
    sh("corosync-wait", n)
    time.sleep(1.5)


sh("corosync-conf", transport, extra)
sh("corosync-start")
full()
try:
    for rep in range(1, int(reps) + 1):
        for t in tests:
            k = int(t[-1]); others = [x for x in (1, 2, 3) if x != k]; obs = {}
            if t.startswith(("kill", "term", "cut")):
                w = watchers((1, 2, 3)); time.sleep(0.7)
                t0 = time.time()
                sh({"kil": "corosync-kill", "ter": "corosync-stop", "cut": "cut"}[t[:3]], k)
                cmd = time.time() - t0
                for o in others:
                    obs[f"n{o}_quorum"] = wait(o, 2, t0)
                if t.startswith("cut"):
                    obs[f"n{k}_quorum"] = wait(k, 1, t0)
                time.sleep(0.3)
                for o in others:
                    obs[f"n{o}_cpg"] = cpg_seen(o, 2, t0)
                obs["command"] = cmd
                for p in w.values():
                    p.kill()
                for p in w.values():
                    p.wait()
            elif t.startswith("restart"):
                t0 = time.time()
                sh("corosync-start", k)
                for o in (1, 2, 3):
                    obs[f"n{o}_quorum"] = wait(o, 3, t0)
            elif t.startswith("heal"):
                t0 = time.time()
                sh("heal", k)
                for o in (1, 2, 3):
                    obs[f"n{o}_quorum"] = wait(o, 3, t0)
            report(rep, t, obs)
            time.sleep(2 if not t.startswith(("restart", "heal")) else 3)
finally:
    sh("corosync-stop")
