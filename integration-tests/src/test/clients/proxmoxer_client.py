"""Uses the API through proxmoxer. Arguments: HOST:PORT, root's password."""
import os
import subprocess
import sys
import unittest

from proxmoxer import ProxmoxAPI, ResourceException

SERVER, PASSWORD = sys.argv[1:3]
AUTHORITY = os.environ["REQUESTS_CA_BUNDLE"]


def connect(user, **credentials):
    return ProxmoxAPI(SERVER, user=user, verify_ssl=AUTHORITY, timeout=60, **credentials)


class Client(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.api = connect("root@pam", password=PASSWORD)

    def log_in(self, user, **more):
        self.api.access.password.put(userid=user, password="long enough")
        return connect(user, password="long enough", **more)

    def guests(self, api):
        return [guest["vmid"] for guest in api.cluster.resources.get(type="vm")]

    def test_guest_configuration(self):
        guest = self.api.nodes("localhost").qemu(100)
        self.assertEqual("Shop: front end", guest.config.get()["description"].strip())
        self.assertEqual(4, guest.config.get()["cores"])
        self.assertEqual(2, guest.config.get(current=1)["cores"])

    def test_user_id_with_two_at_signs(self):
        self.assertEqual([100, 101], self.guests(self.log_in("ann.lee@example.org@pve")))

    def test_pool_permissions(self):
        self.assertEqual([100, 101], self.guests(self.log_in("pooler@pve")))
        self.assertEqual([], self.guests(self.log_in("noacc@pve")))

    def test_second_factor(self):
        with self.assertRaises(Exception):
            self.guests(self.log_in("otp@pve"))
        code = subprocess.check_output(["oathtool", "--totp", "-b", "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"], text=True)
        self.assertEqual([100, 101], self.guests(self.log_in("otp@pve", otp=code.strip())))

    def test_token(self):
        token = self.api.access.users("root@pam").token("script").post(privsep=0)
        api = connect("root@pam", token_name="script", token_value=token["value"])
        self.assertEqual([100, 101], self.guests(api))

    def test_message_reaches_the_exception(self):
        with self.assertRaises(ResourceException) as failure:
            self.api.nodes("n1").qemu(999).config.get()
        self.assertEqual(404, failure.exception.status_code)
        self.assertRegex(str(failure.exception), "999.*does not exist")

    def test_outdated_digest_is_refused(self):
        digest = self.api.storage("thin").get()["digest"]
        self.api.storage("thin").put(content="images", digest=digest)
        with self.assertRaisesRegex(ResourceException, "digest|modified|changed"):
            self.api.storage("thin").put(content="rootdir", digest=digest)
        self.assertEqual("images", self.api.storage("thin").get()["content"])


unittest.main(argv=sys.argv[:1], warnings="ignore")
