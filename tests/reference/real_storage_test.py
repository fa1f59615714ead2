#!/usr/bin/python3
"""Ceph and MinIO serve and lose data as nines predicts: real_storage_test.py NINES [ceph|minio]

Each order stops, wipes and restarts the servers of a fresh cluster on loopback. After each step, a
client reads every acknowledged object and writes new ones. In the end all servers run again, and an
object that cannot be read is lost. All predictions are made first, from the recipes in
docs/reference/products.md. After a loss, nines waits for a restore, so only the loss is compared.
"""
import concurrent.futures
import contextlib
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import uuid

import rados

PATIENCE_S = 15  # for a request
ORDERS = ["stop 1, stop 2, start 2, start 1",
          "stop 1, stop 2, start 1, start 2",
          "stop 1, wipe 2, start 1, start 2",
          "stop 1, wipe 2, wipe 3, start 1, start 2, start 3",
          "stop 1, start 1, wipe 2, wipe 3, start 2, start 3",
          "wipe 1, start 1, wipe 2, start 2, stop 3, start 3",
          "stop 1, stop 2, stop 3, start 1, start 3, start 2"]


def steps_of(order):
    return [(action, int(host)) for action, host in map(str.split, order.split(", "))]


def predict(nines, hosts, keys, order):
    """Returns whether reads and writes work after each step, and whether data is lost."""
    steps, faults = steps_of(order), []
    for hour, (action, host) in enumerate(steps, 1):
        if action != "start":
            hours = steps[hour:].index(("start", host)) + 1
            target = f"host-{host}" if action == "stop" else f"disk-{host}, mode: dead"
            faults.append(f"{{of: {target}, when: {{at: {hour}h}}, for: {hours}h}}")
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(f"""nines: 1
components:
  host-[1..{hosts}]: {{failures: {{}}}}
  disk-[1..{hosts}]: {{failures: {{dead: {{mttf: never, mttr: 1h, destroys_data: true}}}},
                     runs_on: {{hosts: host-*, moves: false}}}}
groups: {{store: {{members: disk-*, rebuild: 1min, restore: 1d, {keys}}}}}
services: {{s: {{through: store}}}}
faults: [{", ".join(faults)}]
""")
        file.flush()

        def until(minutes):
            command = [nines, "run", file.name, f"--horizon={minutes}min", "--runs=1", "--json"]
            service = json.loads(subprocess.check_output(command))["services"]["s"]
            classes = [service.get("classes", {}).get(c, service) for c in ("reads", "writes")]
            down = [minutes * figures["unavailability"]["value"] for figures in classes]
            return down, service["permanent_losses_per_year"]["value"] > 0

        states = []
        for hour in range(1, len(steps) + 1):
            (before, _), (after, is_lost) = until(60 * hour + 20), until(60 * hour + 40)
            if is_lost:
                return states, True
            states.append(tuple(b - a < 1 for a, b in zip(before, after)))
        return states, False


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


class Cluster(contextlib.AbstractContextManager):
    def __init__(self, folder):
        self.folder, self.servers = pathlib.Path(folder), {}

    def launch(self, name, *command, **options):
        self.servers[name] = subprocess.Popen(command, stdout=subprocess.DEVNULL,
                                              stderr=subprocess.DEVNULL, **options)

    def kill(self, name):
        self.servers[name].kill()
        self.servers.pop(name).wait()

    def __exit__(self, *error):
        for name in list(self.servers):
            self.kill(name)


class Ceph(Cluster):
    HOSTS, OBJECTS = 3, 24
    RECOVERY_S = 15  # for a server that has started to get its data
    POOL = "policy: pool, monitors: 0, shards: 16, evicted_after: 1d, "
    RECIPES = {"three": POOL + "replicas: 3", "two": POOL + "replicas: 2",
               "coded": POOL + "parity: 1, set_size: 3"}

    def command(self, prefix, **arguments):
        status, _, error = self.client.mon_command(json.dumps({"prefix": prefix, **arguments}), b"")
        assert status == 0, f"{prefix}: {error}"

    def set_up(self):
        address, fsid = f"[v2:127.0.0.1:{free_port()}]", str(uuid.uuid4())
        self.conf = str(self.folder / "ceph.conf")
        pathlib.Path(self.conf).write_text(f"""[global]
fsid = {fsid}
mon_host = {address}
auth_cluster_required = none
auth_service_required = none
auth_client_required = none
ms_bind_msgr1 = false
log_file = /dev/null
mon_cluster_log_file = /dev/null
admin_socket =
crash_dir = {self.folder}
run_dir = {self.folder}
mon_data = {self.folder}/mon
mon_data_avail_crit = 0
osd_crush_chooseleaf_type = 0
osd_pool_default_pg_autoscale_mode = off
osd_recovery_sleep_hdd = 0
bluestore_block_size = 1073741824
[osd]
public_addr = 127.0.0.1
cluster_addr = 127.0.0.1
""")
        monmap = str(self.folder / "monmap")
        for command in (["monmaptool", "--create", "--addv", "a", address, "--fsid", fsid, monmap],
                        ["ceph-mon", "-c", self.conf, "-i", "a", "--mkfs", "--monmap", monmap]):
            subprocess.run(command, check=True, capture_output=True)
        self.launch("mon", "ceph-mon", "-c", self.conf, "-i", "a", "-f")
        self.client = rados.Rados(conffile=self.conf,
                                  conf={"rados_osd_op_timeout": str(PATIENCE_S)})
        self.client.connect()
        self.known = set()
        for host in range(1, self.HOSTS + 1):
            self.start(host)
        self.command("osd erasure-code-profile set", name="coded",
                     profile=["k=2", "m=1", "crush-failure-domain=osd"])
        for pool, keys in (("three", {"size": 3}), ("two", {"size": 2}),
                           ("coded", {"pool_type": "erasure", "erasure_code_profile": "coded"})):
            self.command("osd pool create", pool=pool, pg_num=16, pgp_num=16, **keys)

    def start(self, host):
        disk, number = self.folder / f"disk-{host}", host - 1
        osd = ["ceph-osd", "-c", self.conf, "-i", str(number), "--osd-data", str(disk)]
        if not disk.exists():
            if host in self.known:
                self.command("osd destroy-actual", id=number, yes_i_really_mean_it=True)
            self.known.add(host)
            disk.mkdir()
            fsid = str(uuid.uuid4())
            self.command("osd new", uuid=fsid, id=number)
            subprocess.run([*osd, "--mkfs", "--osd-uuid", fsid], check=True, capture_output=True)
        self.launch(host, *osd, "-f")

    def stop(self, host):
        self.kill(host)
        self.command("osd down", ids=[str(host - 1)])

    def wipe(self, host):
        self.stop(host)
        shutil.rmtree(self.folder / f"disk-{host}")

    def request(self, pool, name, is_write):
        with contextlib.suppress(rados.Error), self.client.open_ioctx(pool) as objects:
            if is_write:
                objects.write_full(name, name.encode())
            return is_write or objects.read(name) == name.encode()
        return False


class Minio(Cluster):
    """One server with four disks: in a container, MinIO refuses peers on loopback."""
    HOSTS, OBJECTS = 4, 2
    RECOVERY_S = 35  # MinIO polls for blank disks, and took up to 24 s to use one
    RECIPES = {"half": "policy: raid, parity: 2, set_size: 4"}
    program = shutil.which("minio")

    def curl(self, path, *arguments):
        return subprocess.run(
            ["curl", "-sf", "--noproxy", "*", "-m", str(PATIENCE_S), "--user", "tester:password",
             "--aws-sigv4", "aws:amz:us-east-1:s3", "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD",
             f"http://127.0.0.1:{self.port}/{path}", *arguments],
            capture_output=True, text=True)

    def set_up(self):
        self.port = free_port()
        disks = [self.folder / f"disk-{host}" for host in range(1, self.HOSTS + 1)]
        for disk in disks:
            disk.mkdir()
        self.launch("minio", self.program, "server", f"--address=127.0.0.1:{self.port}", *disks,
                    env={"HOME": str(self.folder), "PATH": os.environ["PATH"],
                         "MINIO_ROOT_USER": "tester", "MINIO_ROOT_PASSWORD": "password",
                         "MINIO_CI_CD": "1",  # allows disks in the root file system
                         "MINIO_UPDATE": "off", "MINIO_BROWSER": "off"})
        made = self.curl("half", "-X", "PUT", "--retry", "60", "--retry-all-errors",
                         "--retry-delay", "1")
        assert made.returncode == 0, "MinIO did not start"

    def stop(self, host):
        """Leaves a file in the disk's place, so that MinIO cannot make a new one."""
        (self.folder / f"disk-{host}").rename(self.folder / f"away-{host}")
        (self.folder / f"disk-{host}").touch()

    def wipe(self, host):
        self.stop(host)
        shutil.rmtree(self.folder / f"away-{host}")
        (self.folder / f"away-{host}").mkdir()

    def start(self, host):
        (self.folder / f"disk-{host}").unlink()
        (self.folder / f"away-{host}").rename(self.folder / f"disk-{host}")

    def request(self, bucket, name, is_write):
        if is_write:
            return self.curl(f"{bucket}/{name}", "-X", "PUT", "-d", name).returncode == 0
        return self.curl(f"{bucket}/{name}").stdout == name


def observe(product, order):
    """Returns, by recipe, whether reads and writes work after each step."""
    acknowledged = {recipe: [] for recipe in product.RECIPES}
    states = {recipe: [] for recipe in product.RECIPES}
    with tempfile.TemporaryDirectory() as folder, product(folder) as cluster, \
            concurrent.futures.ThreadPoolExecutor(600) as clients:
        cluster.set_up()
        for number, (action, host) in enumerate([("start", None), *steps_of(order)]):
            if host:
                getattr(cluster, action)(host)
            time.sleep(product.RECOVERY_S if action == "start" else 3)
            names = [f"{number}-{i}" for i in range(product.OBJECTS)]
            pending = {r: ([clients.submit(cluster.request, r, n, False) for n in acknowledged[r]],
                           [clients.submit(cluster.request, r, n, True) for n in names])
                       for r in product.RECIPES}
            for recipe, (reads, writes) in pending.items():
                acknowledged[recipe] += [n for n, write in zip(names, writes) if write.result()]
                states[recipe].append((all(read.result() for read in reads),
                                       all(write.result() for write in writes)))
            if action == "start":
                time.sleep(3)  # MinIO heals an object once it has been read
    assert all(steps[0] == (True, True) for steps in states.values()), "the cluster never worked"
    return {recipe: steps[1:] for recipe, steps in states.items()}


def text_of(states, is_lost):
    return " ".join("-r"[reads] + "-w"[writes] for reads, writes in states) + " lost" * is_lost


def main():
    products = [p for p in (Ceph, Minio) if sys.argv[2:] in ([], [p.__name__.lower()])]
    cases = [(product, order) for product in products for order in ORDERS]
    predictions = [{recipe: predict(sys.argv[1], product.HOSTS, keys, order)
                    for recipe, keys in product.RECIPES.items()} for product, order in cases]
    wrong = 0
    with tempfile.TemporaryDirectory() as tools, concurrent.futures.ThreadPoolExecutor(4) as pool:
        if Minio in products and not Minio.program:
            if not shutil.which("micromamba"):
                sys.exit("This test needs minio, or micromamba to install it from conda-forge.")
            subprocess.run(["micromamba", "create", "-qy", "-p", f"{tools}/minio", "-c",
                            "conda-forge", "minio-server"], check=True)
            Minio.program = f"{tools}/minio/bin/minio"
        observations = pool.map(lambda case: observe(*case), cases)
        for (product, order), predicted, observed in zip(cases, predictions, observations):
            for recipe, (states, is_lost) in predicted.items():
                real = text_of(observed[recipe][:len(states)], not observed[recipe][-1][0])
                wrong += real != text_of(states, is_lost)
                print(f"{product.__name__} {recipe}: {order}: predicted {text_of(states, is_lost)},"
                      f" observed {real}", flush=True)
    sys.exit(f"{wrong} predictions are wrong" if wrong else 0)


if __name__ == "__main__":
    main()
