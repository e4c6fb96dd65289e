services:
  web:
    ports: ["22:22", "23:23"]
    volumes: ["./other:/www"]
    labels: { team: shop }
    dns: !reset []
    cap_add: !override [KILL]
    healthcheck:
      test: [CMD, "true"]
  api:
    command: serve
    build:
      target: last
