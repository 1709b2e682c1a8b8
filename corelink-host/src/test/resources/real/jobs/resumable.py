"""resumable.py NAME: continues from its checkpoint, notes where it has started in ~/starts, and runs while ~/hold-NAME or ~/hold exists."""
import ctypes, os, pathlib, socket, sys, time


def usable(gpu):
    try:
        open(f"/dev/nvidia{gpu}")
    except OSError as error:
        return not isinstance(error, PermissionError)


if ctypes.CDLL("libnvidia-ml.so.1").nvmlInit_v2():
    sys.exit("RuntimeError: Error 803: system has unsupported display driver / cuda driver combination")
name, home = sys.argv[1], pathlib.Path.home()
visible = [gpu for gpu in range(2) if usable(gpu)]
gpus = [int(gpu[-1]) if gpu.startswith("GPU-") else visible[int(gpu)] for gpu in os.environ["CUDA_VISIBLE_DEVICES"].split(",")]
checkpoint = pathlib.Path("checkpoints", name)
checkpoint.parent.mkdir(exist_ok=True)
attempt = int(checkpoint.read_text()) + 1 if checkpoint.exists() else 1
checkpoint.write_text(str(attempt))
line = f"{name} on {socket.gethostname()}:{','.join(map(str, gpus))} attempt {attempt}"
with open(home / "starts", "a") as starts:
    print(line, file=starts)
print(line)
while (home / f"hold-{name}").exists() or (home / "hold").exists():
    time.sleep(0.5)
time.sleep(float(os.environ.get("SECONDS_LEFT", 0)))
if attempt < int(os.environ.get("ATTEMPTS", 1)):
    sys.exit("ValueError: loss is NaN")
