package io.slipway.universe.jenkins.guard;

/** Simulates an agent: starts processes, as builds do. */
final class GuardedProgram {
    private GuardedProgram() {}

    public static void main(String[] command) throws Exception {
        for (int i = 0; i < 2; i++) {
            if (new ProcessBuilder(command).start().waitFor() != 0) {
                throw new IllegalStateException("the process failed");
            }
        }
    }
}
