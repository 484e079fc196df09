// A preloaded library that adds CAPI_TEST_CLOCK_SHIFT seconds to the wall clock. DatedJvm builds it.
// The packaged tools fail with a date in the past: under libfaketime, PostgreSQL's timeouts fire
// at once, and under datefudge, the JVM spins while it waits for a time of day.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/time.h>
#include <time.h>

static int (*read_clock)(clockid_t, struct timespec *);
static time_t shift;

__attribute__((constructor)) static void initialize(void) {
  const char *seconds = getenv("CAPI_TEST_CLOCK_SHIFT");
  shift = seconds ? atoll(seconds) : 0;
  read_clock = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  if (!read_clock) initialize();
  int result = read_clock(clock, now);
  if (result == 0 && clock == CLOCK_REALTIME) now->tv_sec += shift;
  return result;
}

int gettimeofday(struct timeval *now, void *zone) {
  struct timespec exact;
  int result = clock_gettime(CLOCK_REALTIME, &exact);
  TIMESPEC_TO_TIMEVAL(now, &exact);
  return result;
}

time_t time(time_t *copy) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (copy) *copy = now.tv_sec;
  return now.tv_sec;
}

// A condition does not tell its clock. The monotonic one counts from the boot, so its values are small.
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *until) {
  if (until->tv_sec < 1000000000) return pthread_cond_clockwait(condition, mutex, CLOCK_MONOTONIC, until);
  struct timespec real = {until->tv_sec - shift, until->tv_nsec};
  return pthread_cond_clockwait(condition, mutex, CLOCK_REALTIME, &real);
}
