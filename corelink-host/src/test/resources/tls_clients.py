"""tls_clients.py CA-FILE URL...: opens each URL with each client, trusting only that CA. Prints "CLIENT URL RESULT"."""
import json
import os
import re
import socket
import ssl
import subprocess
import sys
import tempfile
import time
from urllib.error import URLError
from urllib.request import urlopen

ca, *urls = sys.argv[1:]


def run(*command: str) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout


def python(url: str) -> str:
    context = ssl.create_default_context(cafile=ca)
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    try:
        return urlopen(url, context=context).read().decode()
    except URLError as error:
        return str(error)


def report(client: str, url: str, page: str) -> None:
    error = re.search(r"ERR_(CERT|SSL)_\w+", page)
    print(client, url, "ok" if 'type="password"' in page else error[0] if error else " ".join(page.split())[:200])


def marionette(stream, command: str, **parameters: str) -> str:
    """Sends a command, if there is one, and returns the next message."""
    if command:
        request = json.dumps([0, 1, f"WebDriver:{command}", parameters])
        stream.write(f"{len(request)}:{request}".encode())
        stream.flush()
    length = b""
    while (digit := stream.read(1)).isdigit():
        length += digit
    return str(json.loads(stream.read(int(length))))


def firefox(profile: str) -> None:
    with open(f"{profile}/user.js", "w", encoding="ascii") as settings:
        for name in "toolkit.telemetry.enabled", "datareporting.policy.dataSubmissionEnabled", "network.manage-offline-status":
            settings.write(f'user_pref("{name}", false);\n')
    command = ["firefox-esr", "--headless", "--marionette", "--profile", profile]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as browser:
        try:
            while (connection := socket.socket()).connect_ex(("127.0.0.1", 2828)) and browser.poll() is None:
                time.sleep(0.5)
            stream = connection.makefile("rwb")
            marionette(stream, "")
            marionette(stream, "NewSession")
            for url in urls:
                report("firefox", url, marionette(stream, "Navigate", url=url) + marionette(stream, "GetPageSource"))
        finally:
            browser.kill()


with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as home:
    os.environ["HOME"] = home
    database = f"{home}/.pki/nssdb"
    os.makedirs(database)
    subprocess.run(["certutil", "-d", f"sql:{database}", "-A", "-t", "C,,", "-n", "CoreLink", "-i", ca], check=True)
    for each in urls:
        report("curl", each, run("curl", "-sSL", "--cacert", ca, each))
        report("wget", each, run("wget", "-nv", "-t", "1", "-O", "-", "--ca-certificate", ca, each))
        report("python", each, python(each))
        report("chromium", each, run("chromium", "--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--dump-dom", each))
    firefox(database)
