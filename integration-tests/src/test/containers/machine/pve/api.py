"""The routes of pveproxy that a joining host reads. Like the original, it answers an unknown route with 501."""
import json
import re
import secrets
import socket
import ssl
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, unquote

from client import HOST, PVE

TICKET = 'PVE:root@pam:' + secrets.token_hex(16)
LOCAL = {'storage': 'local', 'type': 'dir', 'path': '/var/lib/vz',
         'content': 'backup,images,iso,rootdir,snippets,vztmpl'}


def text(name):
    return (PVE / name).read_text() if (PVE / name).exists() else ''


def sections(name):
    for kind, identifier, body in re.findall(r'^(\w+): *(\S+)\n((?:[ \t].*\n)*)', text(name), re.M):
        yield kind, identifier, dict(re.findall(r'^\s+(\S+) (.*)', body, re.M))


def entries(kind):
    return [line.split(':')[1:] for line in text('user.cfg').splitlines() if line.startswith(kind + ':')]


def storages():
    defined = [{'storage': name, 'type': kind, 'digest': '0' * 40, **keys}
               for kind, name, keys in sections('storage.cfg')]
    return defined if any(storage['storage'] == 'local' for storage in defined) else defined + [LOCAL]


def get(path):
    """Returns the data of a route, or None."""
    if path == 'cluster/status':
        return [{'type': 'node', 'name': name, 'online': node['online'], 'local': int(name == HOST)}
                for name, node in json.loads(text('.members'))['nodelist'].items()]
    if path == 'cluster/resources?type=vm':
        return [{'vmid': int(vmid), 'node': guest['node'], 'type': guest['type']}
                for vmid, guest in json.loads(text('.vmlist')).get('ids', {}).items()]
    if path == 'storage':
        return storages()
    if path == 'pools':
        return [{'poolid': pool[0]} for pool in entries('pool')]
    if path == 'access/acl':
        return [{'propagate': int(acl[0]), 'path': acl[1], 'ugid': acl[2].lstrip('@'), 'roleid': acl[3],
                 'type': 'group' if acl[2].startswith('@') else 'user'} for acl in entries('acl')]
    if path == 'cluster/ha/resources':
        return [{'sid': f'{kind}:{name}'} for kind, name, _ in sections('ha/resources.cfg')]
    for pool in entries('pool'):
        if path == 'pools/' + pool[0]:
            return {'members': [{'vmid': int(vmid)} for vmid in pool[2].split(',') if vmid]}
    return None


class Handler(BaseHTTPRequestHandler):
    def reply(self, status, data=None):
        body = json.dumps({'data': data}).encode()
        self.send_response(status)
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        if unquote(self.headers.get('Cookie', '')) != 'PVEAuthCookie=' + TICKET:
            return self.reply(401)
        data = get(self.path.removeprefix('/api2/json/'))
        return self.reply(501 if data is None else 200, data)

    def do_POST(self):
        form = parse_qs(self.rfile.read(int(self.headers.get('Content-Length', 0))).decode())
        if self.path != '/api2/json/access/ticket':
            return self.reply(501)
        if form != {'username': ['root@pam'], 'password': [Path('/opt/site/password').read_text().strip()]}:
            return self.reply(401)
        return self.reply(200, {'ticket': TICKET, 'CSRFPreventionToken': 'unused'})


class Server(ThreadingHTTPServer):
    def server_bind(self):
        """Skips the reverse lookup of the base class."""
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.socket.bind(self.server_address)

    def finish_request(self, request, client_address):
        """Reads the certificate for each connection, because a join replaces it."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(PVE / 'local/pve-ssl.pem', PVE / 'local/pve-ssl.key')
        with context.wrap_socket(request, server_side=True) as secure:
            super().finish_request(secure, client_address)


def serve_in_background():
    threading.Thread(target=Server(('', 8006), Handler).serve_forever, daemon=True).start()
