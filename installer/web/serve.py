"""Serves the browser version of Quorumscope from the directory that contains this script."""

import argparse
import contextlib
import functools
import http.server
import socket
import ssl
import subprocess
import sys
import tempfile
from pathlib import Path


class Handler(http.server.SimpleHTTPRequestHandler):
    timeout = 60

    def end_headers(self):
        # Threads need these headers. The service worker cannot add them if the certificate is self-signed.
        self.send_header("Cross-Origin-Opener-Policy", "same-origin")
        self.send_header("Cross-Origin-Embedder-Policy", "require-corp")
        self.send_header("Cache-Control", "no-cache")
        super().end_headers()

    def handle(self):
        # A browser ends the connection when it first sees the certificate.
        with contextlib.suppress(OSError):
            super().handle()

    def log_message(self, *arguments):
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256  # A whole class connects at once.


def network_address():
    """Returns the address of the interface with the default route, or else the host name. Sends no packet."""
    with socket.socket(type=socket.SOCK_DGRAM) as probe, contextlib.suppress(OSError):
        probe.connect(("192.0.2.1", 9))
        return probe.getsockname()[0]
    return socket.gethostname()


def self_signed_context():
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run("openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=Quorumscope -keyout key -out cert".split(),
                       cwd=folder, check=True, capture_output=True)
        context.load_cert_chain(Path(folder, "cert"), Path(folder, "key"))
    return context


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, default=8000, help="the TCP port (default: 8000)")
    parser.add_argument("--lan", action="store_true",
                        help="serve other computers too, over HTTPS with a self-signed certificate (needs openssl)")
    options = parser.parse_args()
    try:
        server = Server(("" if options.lan else "127.0.0.1", options.port),
                        functools.partial(Handler, directory=Path(__file__).resolve().parent))
        if options.lan:
            server.socket = self_signed_context().wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    except (OSError, OverflowError, subprocess.CalledProcessError) as error:
        sys.exit(f"cannot serve on port {options.port}: {error}")
    origin = "https://" + network_address() if options.lan else "http://localhost"
    print(f"Quorumscope is at {origin}:{server.server_port}/", "Press Ctrl+C to stop.", sep="\n", flush=True)
    if options.lan:
        print("Type the address with https://. Each browser warns once that it does not know the certificate.", flush=True)
    with contextlib.suppress(KeyboardInterrupt):
        server.serve_forever()


if __name__ == "__main__":
    main()
