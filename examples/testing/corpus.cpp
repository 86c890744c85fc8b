#include "checker.h"

int main() { checker.replay_corpus(); }
