/* The shell of the image busybox. That of Debian's busybox drops variables with a dash or a dot in their name, which the
 * original image keeps. bash keeps them too, but words its errors differently, so it runs only where there are some. */
#include <string.h>
#include <unistd.h>

int main(int argc, char** argv, char** variables) {
  const char* shell = "/bin/busybox";
  for (char** each = variables; *each != NULL; ++each) {
    if ((*each)[strcspn(*each, "-.=")] != '=') shell = "/bin/bash";
  }
  (void)argc;
  execve(shell, argv, variables);
  return 127;
}
