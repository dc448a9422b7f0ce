/*
 * Makes calls through libqb, as Proxmox VE's Perl module does.
 *
 *   qb_client SOCKET < CALLS
 *
 * Each line of the input is an operation and a body in hexadecimal. Each line of the output is the status and the body of a reply.
 * If the connection fails, the output is "connect ERRNO".
 */
#include <errno.h>
#include <qb/qbipcc.h>
#include <stdio.h>
#include <stdlib.h>

#define MAX_BYTES (1 << 20)

static unsigned char body[MAX_BYTES];
static union {
	struct qb_ipc_response_header header;
	unsigned char bytes[MAX_BYTES];
} reply;

int main(int argc, char **argv)
{
	char *line = NULL;
	size_t capacity = 0;
	qb_ipcc_connection_t *connection = argc == 2 ? qb_ipcc_connect(argv[1], MAX_BYTES) : NULL;

	if (!connection) {
		printf("connect %d\n", errno);
		return 0;
	}
	while (getline(&line, &capacity, stdin) > 0) {
		char *digits;
		struct qb_ipc_request_header header = { .id = strtol(line, &digits, 10) };
		size_t length = 0;

		for (digits++; digits[0] > ' ' && digits[1] > ' ' && length < MAX_BYTES; digits += 2) {
			char pair[] = { digits[0], digits[1], 0 };

			body[length++] = strtol(pair, NULL, 16);
		}
		header.size = sizeof header + length;

		struct iovec parts[] = { { &header, sizeof header }, { body, length } };
		ssize_t size = qb_ipcc_sendv_recv(connection, parts, 2, &reply, sizeof reply, -1);

		if (size < 0) {
			printf("call %zd\n", -size);
			return 1;
		}
		printf("%d ", reply.header.error);
		for (ssize_t i = sizeof reply.header; i < size; i++)
			printf("%02x", reply.bytes[i]);
		printf("\n");
	}
	qb_ipcc_disconnect(connection);
	return 0;
}
