package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for {@code linuxInfo} of apps, pods and their containers. */
final class LinuxRules {
    private LinuxRules() {}

    static void check(String path, Container.@Nullable LinuxInfo linux, List<Violation> violations) {
        if (linux == null) {
            return;
        }
        if (linux.seccompProfile() != null && Boolean.TRUE.equals(linux.unconfined())) {
            violations.add(
                    new Violation(path + "/seccomp", "cannot be unconfined and have a profileName; keep one of them"));
        }
        if (linux.shmSize() != null && "SHARE_PARENT".equals(linux.ipcMode())) {
            violations.add(new Violation(path + "/ipcInfo", "shmSize needs the mode PRIVATE"));
        } else if (linux.shmSize() != null && linux.shmSize() < 1) {
            violations.add(new Violation(path + "/ipcInfo/shmSize", "is less than 1"));
        }
    }
}
