"""Makes a channel for Conda and pixi without a network. Its only package is this Python, with a site-packages of its own."""
import hashlib
import io
import json
import pathlib
import platform
import sys
import sysconfig
import tarfile

library = pathlib.Path(sysconfig.get_path("stdlib"))
index = {"name": "python", "version": platform.python_version(), "build": "0", "build_number": 0, "depends": [], "subdir": "noarch"}
# Python looks for its prefix next to argv[0].
files = {"bin/" + name: f'#!/bin/bash\nexec -a "$0" {sys.executable} "$@"\n' for name in ("python", library.name)}
modules = [each for each in [*library.rglob("*.py"), *library.glob("lib-dynload/*")] if "site-packages" not in each.parts]
links = {str(each.relative_to(sys.prefix)): each for each in modules}
files[f"lib/{library.name}/site-packages/README.txt"] = ""
paths = [{"_path": name, "path_type": "softlink" if name in links else "hardlink"} for name in [*files, *links]]
files |= {"info/paths.json": json.dumps({"paths_version": 1, "paths": paths}), "info/index.json": json.dumps(index)}

package = pathlib.Path(sys.argv[1], "noarch", f"python-{index['version']}-0.tar.bz2")
package.parent.mkdir(parents=True)
with tarfile.open(package, "w:bz2") as archive:
    for name, text in files.items():
        entry = tarfile.TarInfo(name)
        entry.size, entry.mode = len(text), 0o755
        archive.addfile(entry, io.BytesIO(text.encode()))
    for name, target in links.items():
        entry = tarfile.TarInfo(name)
        entry.type, entry.linkname = tarfile.SYMTYPE, str(target)
        archive.addfile(entry)
index |= {"sha256": hashlib.sha256(package.read_bytes()).hexdigest(), "size": package.stat().st_size}
package.with_name("repodata.json").write_text(json.dumps({"info": {"subdir": "noarch"}, "packages": {package.name: index}}))
