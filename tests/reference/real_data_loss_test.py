#!/usr/bin/env python3
"""Redis and PostgreSQL lose as many writes as nines predicts: real_data_loss_test.py NINES

Each case starts a primary and a replica on loopback, with a proxy between them that delays the
replication stream by 500 ms. A client writes for four seconds and records each acknowledged write.
The primary is then killed, and either restarted or replaced. All predictions are made first, from
the recipes in docs/reference/products.md.
"""
import collections
import contextlib
import glob
import json
import os
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time

RATE, WRITING_S, DELAY_S, TRIALS, TOLERANCE = 40, 4, 0.5, 3, 0.25
RESTART, FAILOVER = "restarted", "failed over"

TOPOLOGY = """nines: 1
components:
  app: {{kind: client}}
  db-[1..2]: {{kind: node}}
groups:
  db: {{policy: primary_replica, members: db-*, detection: {{delay: {{down: 5s}}}},
       replication: {{{replication}}}}}
services:
  s: {{from: app, through: db, workload: {{writes: {rate}/s}}}}
faults: [{{of: db-1, when: {{at: {at}s}}, for: {down}}}]
"""


def predict(nines, replication, ending):
    topology = TOPOLOGY.format(replication=replication, rate=RATE, at=WRITING_S,
                               down="1s" if ending == RESTART else "1h")
    runs = 2000
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(topology)
        file.flush()
        output = subprocess.run(
            [nines, "run", file.name, "--horizon", "1min", "--runs", str(runs), "--json"],
            capture_output=True, text=True, check=True).stdout
    return json.loads(output)["services"]["s"]["lost_writes_per_run"]["value"]


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def wait_until(condition, what):
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if result := condition():
                return result
        time.sleep(0.05)
    sys.exit(f"timed out: {what}")


class DelayingProxy:
    """Forwards a primary's stream late. What it holds dies with the primary, like a lag."""

    def __init__(self, target_port):
        self.target_port, self.generation, self.sockets = target_port, 0, []
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                replica = self.listener.accept()[0]
                try:
                    primary = socket.create_connection(("127.0.0.1", self.target_port))
                except OSError:
                    replica.close()
                    continue
                self.sockets += [replica, primary]
                self.forward(replica, primary, 0)
                self.forward(primary, replica, DELAY_S)

    def forward(self, source, target, delay_s):
        generation, held, arrived = self.generation, collections.deque(), threading.Semaphore(0)

        def receive():
            with contextlib.suppress(OSError):
                while data := source.recv(65536):
                    held.append((time.monotonic() + delay_s, data))
                    arrived.release()
            held.append((0, b""))
            arrived.release()

        def send():
            with contextlib.suppress(OSError):
                while arrived.acquire():
                    due, data = held.popleft()
                    time.sleep(max(0, due - time.monotonic()))
                    if not data or generation != self.generation:
                        return target.shutdown(socket.SHUT_RDWR)
                    target.sendall(data)

        for work in (receive, send):
            threading.Thread(target=work, daemon=True).start()

    def drop_connections(self):
        self.generation += 1
        while self.sockets:
            with contextlib.suppress(OSError), self.sockets.pop() as connection:
                connection.shutdown(socket.SHUT_RDWR)

    def close(self):
        self.drop_connections()
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()


class Server:
    """One server process. Subclasses give its command and speak its protocol."""
    crash_signal, user = signal.SIGKILL, None

    def __init__(self, folder, options):
        self.folder, self.options, self.port = folder, options, free_port()
        self.process = self.stream = None

    def start(self):
        self.process = subprocess.Popen(self.command(), user=self.user, cwd=self.folder,
                                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait_until(self.connect, "the start of a server")

    def open_stream(self):
        with socket.create_connection(("127.0.0.1", self.port), timeout=30) as connection:
            self.stream = connection.makefile("rwb")

    def send(self, data):
        self.stream.write(data)
        self.stream.flush()

    def crash(self):
        if self.process is not None:
            self.process.send_signal(self.crash_signal)
            self.process.wait()


class Redis(Server):
    def __init__(self, folder, options, upstream_port=None):
        os.mkdir(folder)
        upstream = ["--replicaof", "127.0.0.1", str(upstream_port)] if upstream_port else []
        super().__init__(folder, options + upstream)

    def command(self):
        return ["redis-server", "--bind", "127.0.0.1", "--port", str(self.port),
                "--repl-diskless-sync-delay", "0", *self.options]

    def ask(self, request):
        self.send(request.encode() + b"\r\n")
        return self.read_reply()

    def read_reply(self):
        line = self.stream.readline().strip()
        if line[:1] == b"*":
            return [self.read_reply() for _ in range(int(line[1:]))]
        if line[:1] == b"$":
            return self.stream.read(int(line[1:]) + 2)[:-2].decode()
        if line[:1] in (b"-", b""):
            raise OSError(line)
        return line[1:].decode()

    def connect(self):
        self.open_stream()
        return self.ask("PING")

    def create_table(self):
        """A set needs no schema."""

    def write(self, number):
        self.ask(f"SADD writes {number}")

    def read(self):
        return set(map(int, self.ask("SMEMBERS writes")))

    def promote(self):
        self.ask("REPLICAOF NO ONE")


class PostgreSql(Server):
    crash_signal = signal.SIGQUIT  # an immediate stop of all its processes, without a checkpoint
    user = "nobody" if os.geteuid() == 0 else None  # it refuses to run as root
    programs = max(glob.glob("/usr/lib/postgresql/*/bin"), default="")
    empty_cluster = None

    @classmethod
    def create_empty_cluster(cls, folder):
        os.mkdir(folder)
        if cls.user:
            shutil.chown(folder, cls.user)
        subprocess.run([f"{cls.programs}/initdb", "-A", "trust", "-U", "trial", "-N", folder],
                       user=cls.user, cwd=folder, check=True, stdout=subprocess.DEVNULL)
        cls.empty_cluster = folder

    def __init__(self, folder, options, upstream_port=None):
        subprocess.run(["cp", "-a", self.empty_cluster, folder], check=True)
        if upstream_port:
            open(f"{folder}/standby.signal", "x").close()
            options = ["-c", f"primary_conninfo=host=127.0.0.1 port={upstream_port} user=trial",
                       "-c", "wal_retrieve_retry_interval=200ms"]
        super().__init__(folder, options)

    def command(self):
        return [f"{self.programs}/postgres", "-D", self.folder, "-h", "127.0.0.1", "-k", "",
                "-p", str(self.port), *self.options]

    def exchange(self, kind, body):
        """Sends a message, and returns the first column of the rows in the answer."""
        self.send(kind + struct.pack("!i", len(body) + 4) + body)
        rows, error = [], None
        while (header := self.stream.read(5))[:1] != b"Z":
            if len(header) < 5:
                raise OSError(error)
            payload = self.stream.read(struct.unpack("!i", header[1:])[0] - 4)
            if header[:1] == b"D":
                rows.append(payload[6:].decode())
            error = payload if header[:1] == b"E" else error
        self.stream.read(1)
        if error:
            raise OSError(error)
        return rows

    def ask(self, query):
        return self.exchange(b"Q", query.encode() + b"\0")

    def connect(self):
        self.open_stream()
        self.exchange(b"", struct.pack("!hh", 3, 0) + b"user\0trial\0database\0postgres\0\0")
        return True

    def create_table(self):
        self.ask("CREATE TABLE writes (number int)")

    def write(self, number):
        self.ask(f"INSERT INTO writes VALUES ({number})")

    def read(self):
        return set(map(int, self.ask("SELECT number FROM writes")))

    def promote(self):
        self.ask("SELECT pg_promote()")


def wait_for_replication(primary, replica, marker):
    primary.write(marker)
    wait_until(lambda: marker in replica.read(), "replication")


def write_for_a_while(primary):
    """Returns the acknowledged writes. A slow server gets fewer, since each waits for the last."""
    began, acknowledged = time.monotonic(), set()
    for number in range(RATE * WRITING_S):
        time.sleep(max(0, began + number / RATE - time.monotonic()))
        if time.monotonic() > began + WRITING_S:
            break
        primary.write(number)
        acknowledged.add(number)
    return acknowledged


def measure(product, options, ending, parent_folder):
    with tempfile.TemporaryDirectory(dir=parent_folder) as folder, contextlib.ExitStack() as stack:
        os.chmod(folder, 0o755)
        primary = product(f"{folder}/primary", options)
        proxy = stack.enter_context(contextlib.closing(DelayingProxy(primary.port)))
        replica = product(f"{folder}/replica", options, proxy.port)
        for server in (primary, replica):
            stack.callback(server.crash)
            server.start()
        primary.create_table()
        wait_for_replication(primary, replica, -1)
        acknowledged = write_for_a_while(primary)
        proxy.drop_connections()
        primary.crash()
        proxy.drop_connections()  # the replica may have reconnected at once
        assert len(acknowledged) >= 4, "the client wrote too little"
        if ending == FAILOVER:
            replica.promote()
        else:
            primary.start()
            wait_for_replication(primary, replica, -2)
            assert replica.read() == primary.read(), "the replica does not follow its primary"
        return len(acknowledged - replica.read())


LAG = f"lag: {DELAY_S}s"
# Below 100 changes in five minutes, Redis takes a snapshot every hour; above, every five minutes.
SNAPSHOTS = f"{LAG}, disk_lag: uniform(0s 5min)"
APPEND_ONLY = f"{LAG}, disk_lag: uniform(0s 1s), buffered_in: page_cache"
SETUPS = [
    ("Redis, snapshots", Redis, [], SNAPSHOTS),
    ("Redis, appendonly", Redis, ["--appendonly", "yes"], APPEND_ONLY),
    ("PostgreSQL, asynchronous", PostgreSql, [], LAG),
    ("PostgreSQL, synchronous", PostgreSql, ["-c", "synchronous_standby_names=*"],
     "mode: synchronous"),
]


def main():
    cases = [(name, product, options, ending, predict(sys.argv[1], replication, ending))
             for name, product, options, replication in SETUPS for ending in (RESTART, FAILOVER)]
    for name, _, _, ending, predicted in cases:
        print(f"predicted: {name}, {ending}: {predicted:.1f}", flush=True)
    failures = 0
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)
        PostgreSql.create_empty_cluster(f"{folder}/empty")
        for name, product, options, ending, predicted in cases:
            lost = [measure(product, options, ending, folder) for _ in range(TRIALS)]
            mean = sum(lost) / TRIALS
            agrees = abs(predicted - mean) <= TOLERANCE * mean
            failures += not agrees
            print(f"measured: {name}, {ending}: {lost}{'' if agrees else '  DIFFERS'}", flush=True)
    print(f"{len(cases) - failures} of {len(cases)} cases agree")
    return failures > 0


if __name__ == "__main__":
    sys.exit(main())
