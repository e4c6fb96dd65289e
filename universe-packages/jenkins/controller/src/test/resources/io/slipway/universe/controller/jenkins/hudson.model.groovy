package hudson.model

/** A fake of the class in Jenkins 2.580, with what the script uses. */
class User {
    static final Map<String, User> ALL = [:]
    String id
    String password
    Map<Class, Object> properties2 = [:]
    boolean saved

    static User getById(String id, boolean create) {
        if (!ALL[id] && create) { ALL[id] = new User(id: id) }
        ALL[id]
    }
    def getProperty(Class type) { properties2[type] }
    void addProperty(Object property) { properties2[property.class] = property }
    void save() { saved = true }
}
