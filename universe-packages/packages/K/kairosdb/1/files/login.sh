# shellcheck shell=sh
# Makes KairosDB ask for the password. Jetty only takes it from a file. KairosDB would parse a conf/*.conf.
(umask 077 && printf 'slipway: %s,user\n' "$PASSWORD" >conf/users) || exit 1
echo 'login { org.eclipse.jetty.jaas.spi.PropertyFileLoginModule required file="conf/users"; };' >conf/jaas
echo 'kairosdb.jetty.auth_module_name: "login"' >>conf/node.conf
