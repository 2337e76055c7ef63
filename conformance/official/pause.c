/* The program of the image pause. It waits for a signal, and reaps the children that it inherits. */
#include <signal.h>
#include <unistd.h>

static void End(int number) { _exit(number == SIGTERM || number == SIGINT ? 0 : 1); }

int main(void) {
  signal(SIGTERM, End);
  signal(SIGINT, End);
  signal(SIGCHLD, SIG_IGN);
  for (;;) pause();
}
