package io.slipway.problems.production;

/**
 * Something that works today, and costs data, traffic or isolation at the first failure.
 *
 * @param id its kind, followed by {@code :subject} unless it concerns the whole cluster
 * @param path of the workload, which decides who sees it; empty for a gap of the cluster
 * @param next the command that closes it
 */
record Gap(String id, String kind, String path, String cause, String next) {
    static Gap ofCluster(String kind, String cause, String next) {
        return new Gap(kind, kind, "", cause, next);
    }

    static Gap of(String kind, String path, String cause, String next) {
        return new Gap(kind + ":" + path, kind, path, cause, next);
    }

    /** The same gap for a part of its workload, such as a named volume. */
    Gap named(String subject) {
        return new Gap(kind + ":" + subject, kind, path, cause, next);
    }

    /** For a gap that no command closes. */
    Gap toAccept() {
        return new Gap(id, kind, path, cause, "slipway health --production --accept " + id + " --reason TEXT");
    }
}
