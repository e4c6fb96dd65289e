package io.slipway.http.paths;

/** The permission that a request needs. */
public enum Need {
    /** None. */
    OPEN("everybody, without login"),
    /** A login with any role. */
    LOGIN("everybody who is logged in"),
    /** To read: any role. */
    VIEW("any role"),
    /** To read the files of a task: depends on the path of its app. */
    FILES("viewer or developer of the app's path; operator, admin"),
    /** To ask what a change would do: it is checked as if the caller could change what it can view. */
    PLAN("viewer or developer of all affected paths; operator, admin"),
    /** To run a command in a task: depends on the path of its app. */
    EXEC("developer of the app's path; operator, admin"),
    /** To change apps or groups: depends on their paths. */
    CHANGE("developer of all affected paths; operator, admin"),
    /** For secrets: any role reads names; everything else depends on the path. */
    SECRET("developer of the secret's path; operator, admin; to see names any role"),
    /** To use the service of an app; checked where the app is known. */
    SERVICE("viewer of the app's path to read, developer of it for the rest; operator, admin; everybody when the"
            + " service has a login of its own"),
    /** To change apps through another component, which checks their paths itself. */
    DEVELOP("developer of all affected paths; operator, admin"),
    /** For a call that reads or changes, depending on its body. */
    CALL("any role to read; operator, admin to change"),
    /** To change the whole cluster. */
    OPERATE("operator, admin"),
    /** To manage a team; the handler checks which one. */
    OWN("owner of the team; admin"),
    /** To manage receivers of alerts; the handler checks whose they are. */
    OWN_OR_OPERATE("owner of the team; operator, admin"),
    /** For nodes of the cluster. */
    NODE("masters and agents of this cluster"),
    /** To report traffic, which can delay stops and decide releases. */
    BALANCER("tasks of apps in /edge; developer of /edge; operator, admin"),
    /** To change permissions or read secrets. */
    ADMINISTER("admin");

    private final String who;

    Need(String who) {
        this.who = who;
    }

    /** Who has this permission, for documentation and messages. */
    public String who() {
        return who;
    }

    /** Whether it depends on the {@link Target} of a request. */
    boolean hasTarget() {
        return this == FILES || this == PLAN || this == EXEC || this == CHANGE || this == SECRET;
    }
}
