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

TLS_HANDSHAKE = b"\x16"


class Handler(http.server.SimpleHTTPRequestHandler):
    def end_headers(self):
        # Threads need these headers. The service worker cannot add them if the certificate is self-signed.
        self.send_header("Cross-Origin-Opener-Policy", "same-origin")
        self.send_header("Cross-Origin-Embedder-Policy", "require-corp")
        self.send_header("Cache-Control", "no-cache")
        super().end_headers()

    def send_head(self):
        if not self.server.tls or isinstance(self.connection, ssl.SSLSocket):
            return super().send_head()
        self.send_response(http.HTTPStatus.FOUND)
        self.send_header("Location", f"https://{self.headers['Host']}{self.path}")
        return self.end_headers()

    def log_message(self, *arguments):
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256  # A whole class connects at once.
    tls = None

    def finish_request(self, request, address):
        """Accepts both protocols on one port, because students type addresses without https://."""
        request.settimeout(60)
        with contextlib.suppress(OSError):  # A browser ends the connection when it first sees the certificate.
            is_tls = self.tls and request.recv(1, socket.MSG_PEEK) == TLS_HANDSHAKE
            with self.tls.wrap_socket(request, server_side=True) if is_tls else request as connection:
                super().finish_request(connection, address)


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
            server.tls = self_signed_context()
    except (OSError, OverflowError, subprocess.CalledProcessError) as error:
        sys.exit(f"cannot serve on port {options.port}: {error}")
    origin = "https://" + network_address() if options.lan else "http://localhost"
    print(f"Quorumscope is at {origin}:{server.server_port}/", "Press Ctrl+C to stop.", sep="\n", flush=True)
    if options.lan:
        print("Each student must accept a warning about the certificate, and again if you restart this server.", flush=True)
    with contextlib.suppress(KeyboardInterrupt):
        server.serve_forever()


if __name__ == "__main__":
    main()
