package jenkins.security

class Token {
    String uuid
    String name
    String value
}

class TokenStore {
    List<Token> all = []
    List<Token> getTokenListSortedByName() { new ArrayList(all) }
}

class ApiTokenProperty {
    TokenStore tokenStore = new TokenStore()
    void revokeToken(String uuid) { tokenStore.all.removeAll { it.uuid == uuid } }
    String addFixedNewToken(String name, String value) {
        assert value ==~ /11[0-9a-f]{32}/
        tokenStore.all << new Token(uuid: UUID.randomUUID().toString(), name: name, value: value)
        tokenStore.all[-1].uuid
    }
}
