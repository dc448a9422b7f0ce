"""Usage: mail-server.py DIRECTORY

Runs aiosmtpd on 127.0.0.1, with cert.pem and key.pem of the directory. Writes the port of each mode into the file
MODE.port, and appends the decoded mails to 'inbox'. Defers mail while the file 'busy' exists.
"""
import asyncio
import email
import email.policy
import os
import ssl
import sys
from pathlib import Path

from aiosmtpd.smtp import SMTP, AuthResult


class Inbox:
    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("unknown@"):
            return "550 no such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        if Path("busy").exists():
            return "451 try again later"
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        with open("inbox", "a", encoding="utf-8") as inbox:
            inbox.write(f"Subject: {mail['Subject']}\nFrom: {mail['From']}\n{mail.get_content()}\n".replace("\r", ""))
        return "250 OK"


def login(server, session, envelope, mechanism, data):
    return AuthResult(success=(data.login, data.password) == (b"quorate", b"open sesame"), handled=False)


async def listen(mode, tls, **options):
    server = await asyncio.get_running_loop().create_server(
        lambda: SMTP(Inbox(), hostname="localhost", authenticator=login, **options), "127.0.0.1", 0, ssl=tls)
    Path(mode + ".port").write_text(str(server.sockets[0].getsockname()[1]))


async def main():
    os.chdir(sys.argv[1])
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("cert.pem", "key.pem")
    await listen("tls", tls, auth_required=True, auth_require_tls=False)
    await listen("starttls", None, auth_required=True, tls_context=tls, require_starttls=True)
    await listen("insecure", None)
    await asyncio.Event().wait()


asyncio.run(main())
