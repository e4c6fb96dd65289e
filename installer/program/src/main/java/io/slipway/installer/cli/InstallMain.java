package io.slipway.installer.cli;

/** The main class for {@code slipway install}. */
public final class InstallMain {
    private InstallMain() {}

    /** Runs one command and ends the process with its exit code: 0 done, 1 failed, 2 usage or configuration error. */
    public static void main(String[] args) {
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.exit(InstallerCommands.run(InstallerContext.ofProcess(), args));
    }
}
