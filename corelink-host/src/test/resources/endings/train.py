"""A training that saves when it gets SIGTERM. As with PyTorch, the checkpoint is lost if its data loader or its output goes away first."""
import argparse
import multiprocessing
import os
import signal
import subprocess
import sys
import time


def load(ready):
    signal.signal(signal.SIGTERM, lambda *_: os._exit(1))
    ready.send(True)
    while True:
        time.sleep(1)


def write_in_background():
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    while not os.path.exists("stopping"):
        time.sleep(0.1)
    end = time.monotonic() + 6
    while time.monotonic() < end:
        sum(range(200_000))
        time.sleep(0.02)


def announce():
    with open("started", "a") as file:
        file.write(f"{os.environ['CUDA_VISIBLE_DEVICES'].split(',')[0]} {os.getpid()}\n")


def train(options):
    stopping = []
    if not options.no_handler:
        signal.signal(signal.SIGTERM, lambda *_: stopping.append(True))
    context = multiprocessing.get_context(options.loader)
    # An Event would hang if the loader were killed with its lock.
    report, ready = context.Pipe(duplex=False)
    loader = context.Process(target=load, args=(ready,), daemon=True)
    loader.start()
    while not report.poll(0.1):
        assert loader.is_alive()
    writer = context.Process(target=write_in_background)
    if options.save == "writer":
        writer.start()
    announce()
    while not stopping:
        time.sleep(0.1)
    if options.save == "writer":
        open("stopping", "w").close()
        writer.join()
        assert writer.exitcode == 0
    elif options.save == "command":
        subprocess.check_call(["sleep", str(options.seconds)])
    else:
        if options.save == "upload":
            subprocess.Popen([sys.executable, "upload.py"])
        time.sleep(options.seconds)
    print("saving", flush=True)
    time.sleep(0.2)
    print("saved", flush=True)
    assert loader.is_alive() and len(stopping) <= options.signals
    open(f"saved-{os.getpid()}", "w").close()
    if options.join:
        loader.join()
    sys.exit(options.code)


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--loader", default="fork")
    parser.add_argument("--save", default="itself")
    parser.add_argument("--seconds", type=int, default=5)
    parser.add_argument("--signals", type=int, default=1, help="how many it may get")
    parser.add_argument("--code", type=int, default=0)
    parser.add_argument("--join", action="store_true")
    parser.add_argument("--no-handler", action="store_true")
    train(parser.parse_args())
