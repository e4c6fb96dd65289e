package io.slipway.deploy.watch;

/** Addresses of pages of the web UI. Each method takes the URL of a cluster, or several with commas in between. */
public final class UiLinks {
    private UiLinks() {}

    /** The first page. */
    public static String dashboard(String cluster) {
        return cluster.split(",", 2)[0].strip().replaceAll("/+$", "") + "/ui/";
    }

    /** The page of an app or pod, by its absolute id. */
    public static String service(String cluster, String id) {
        return dashboard(cluster) + "service" + id;
    }

    /** The list of the services in a group, by its absolute id. */
    public static String group(String cluster, String id) {
        return dashboard(cluster) + "services" + id;
    }

    /** The page of a release. */
    public static String release(String cluster, String id) {
        return dashboard(cluster) + "releases/" + id;
    }
}
