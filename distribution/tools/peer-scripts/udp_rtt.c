/*
 * udp_rtt - round-trip time of UDP datagrams between two processes.
 *   cc -O2 -o udp_rtt udp_rtt.c
 *   udp_rtt echo PORT                     replies until it is stopped
 *   udp_rtt ping ADDR PORT SIZE COUNT     one outstanding; prints quantiles
 */
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>
static double now(void) { struct timespec t; clock_gettime(CLOCK_MONOTONIC, &t); return t.tv_sec + t.tv_nsec / 1e9; }
static int cmp(const void *a, const void *b) { double x = *(const double *)a, y = *(const double *)b; return x < y ? -1 : x > y; }
int main(int c, char **v)
{
	static char b[65536];
	struct sockaddr_in a = { .sin_family = AF_INET };
	socklen_t al = sizeof a;
	int s = socket(AF_INET, SOCK_DGRAM, 0);
	if (c == 3) {
		a.sin_port = htons(atoi(v[2]));
		if (bind(s, (void *)&a, sizeof a)) return 1;
		for (;;) { ssize_t n = recvfrom(s, b, sizeof b, 0, (void *)&a, &al); if (n >= 0) sendto(s, b, n, 0, (void *)&a, al); }
	}
	if (c != 6) return 2;
	long size = atol(v[4]), n = atol(v[5]), i;
	double *t = malloc(n * sizeof *t);
	a.sin_port = htons(atoi(v[3])); inet_pton(AF_INET, v[2], &a.sin_addr);
	connect(s, (void *)&a, sizeof a);
	for (i = -n / 10; i < n; i++) {
		double x = now();
		send(s, b, size, 0); recv(s, b, sizeof b, 0);
		if (i >= 0) t[i] = now() - x;
	}
	qsort(t, n, sizeof *t, cmp);
	printf("size=%ld n=%ld p50_us=%.1f p99_us=%.1f max_us=%.1f\n", size, n, t[n / 2] * 1e6, t[n * 99 / 100] * 1e6, t[n - 1] * 1e6);
	return 0;
}
