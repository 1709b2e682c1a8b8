/*
 * A computation on all processors that measures its own interruptions. Build: gcc -O2 -pthread -o jitter jitter.c
 *
 * "jitter SECONDS" prints the share of the time that other programs have taken, the longest such interruption in seconds, and the number
 * of those above 2 ms. A gap between two readings of the clock counts if the kernel has switched to another thread in it. Interrupts
 * and the host of a virtual machine cause further gaps, with or without a console.
 */
#define _GNU_SOURCE
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <time.h>

static const double GAP = 3e-6;
static const double LONG_GAP = 2e-3;

typedef struct { pthread_t thread; int processor; double seconds, lost, longest; long long_gaps; } loop;

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec + time.tv_nsec / 1e9;
}

static long switches(void) {
    struct rusage usage;
    getrusage(RUSAGE_THREAD, &usage);
    return usage.ru_nivcsw;
}

static void *compute(void *argument) {
    loop *own = argument;
    cpu_set_t only;
    CPU_ZERO(&only);
    CPU_SET(own->processor, &only);
    if (sched_setaffinity(0, sizeof only, &only) != 0) {
        perror("jitter: sched_setaffinity");
        exit(1);
    }
    long known = switches();
    for (double last = now(), end = last + own->seconds; last < end;) {
        double time = now(), gap = time - last;
        last = time;
        if (gap > GAP) {
            long count = switches();
            if (count != known) {
                own->lost += gap;
                own->long_gaps += gap > LONG_GAP;
                if (gap > own->longest) own->longest = gap;
            }
            known = count;
        }
    }
    return NULL;
}

int main(int count, char **words) {
    static loop loops[CPU_SETSIZE];
    cpu_set_t allowed;
    if (count != 2 || sched_getaffinity(0, sizeof allowed, &allowed) != 0) {
        fputs("usage: jitter SECONDS\n", stderr);
        return 2;
    }
    int started = 0;
    for (int processor = 0; processor < CPU_SETSIZE; processor++) {
        if (CPU_ISSET(processor, &allowed)) {
            loops[started] = (loop){.processor = processor, .seconds = atof(words[1])};
            if (pthread_create(&loops[started].thread, NULL, compute, &loops[started]) != 0) {
                fputs("jitter: a thread cannot be started\n", stderr);
                return 1;
            }
            started++;
        }
    }
    loop all = {0};
    for (int i = 0; i < started; i++) {
        pthread_join(loops[i].thread, NULL);
        all.seconds += loops[i].seconds;
        all.lost += loops[i].lost;
        all.long_gaps += loops[i].long_gaps;
        if (loops[i].longest > all.longest) all.longest = loops[i].longest;
    }
    printf("%.9f %.9f %ld\n", all.lost / all.seconds, all.longest, all.long_gaps);
    return 0;
}
