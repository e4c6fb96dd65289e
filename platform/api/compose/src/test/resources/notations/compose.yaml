# Every notation that the reader knows. ComposeConfigTest gives it to Compose too.
name: ${SHOP:-shop}
include:
  - shared/cache.yaml
x-common: &common
  restart: always
  labels: [tier=back]
services:
  web:
    <<: *common
    image: "nginx:${TAG}"
    command: sh -c 'echo "$$HOME" $TAG' a\ b "" "c\"d" "e\.f" "g\n\th" `i j` $$(k l)
    ports:
      - 22:22
      - 3000
      - "127.0.0.1:8000-8001:9000-9001/udp"
      - "[::1]:81:80"
      - "7000-7005:70"
      - "127.0.0.1::71"
      - { target: 443, published: "8443" }
    volumes:
      - ./site/:/www/:ro
      - ~/logs:/logs
      - data:/data
      - /cache
      - { type: bind, source: ./a.conf, target: /etc/a.conf, read_only: true }
    env_file:
      - web.vars
      - { path: absent.vars, required: false }
    environment:
      OWN: wins
      TAG:
      UNSET:
      NORWAY: no
      MODE: 0755
      VERSION: 1.10
      FLAG:	True
      NOT_OCTAL: 089
      GROUPED: +1_000
      HEX: 0x1F
      QUOTED: "0755"	# after a tab
      FORMS: ${EMPTY:-a} ${EMPTY-b} ${TAG:+c} ${UNSET+d} ${UNSET:-${TAG}} ${TAG:?e} $$f 5$
      PROJECT: $COMPOSE_PROJECT_NAME $OUTER
    extra_hosts: ["old:192.0.2.1"]
    dns: 192.0.2.53
    cap_add: [CHOWN]
    depends_on: [api]
    secrets: [password]
    healthcheck:
      test: wget -q localhost
  api:
    extends: { file: shared/base.yaml, service: base }
    entrypoint: ./run && ./never
    environment: [B=own, C=with=sign]
    depends_on:
      cache: { condition: service_healthy }
  worker:
    extends: api
    profiles: [work]
    command: [work]
  debug:
    image: busybox
    profiles: [debug]
volumes:
  data:
secrets:
  password:
    file: web.vars
