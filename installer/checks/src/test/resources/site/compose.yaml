name: site
x-python: &python
  image: python:3.11-slim
  secrets: [password]
  stop_grace_period: 1s
  volumes: ["uploads:/uploads", "./site_app.py:/site_app.py:ro"]
  depends_on:
    db: {condition: service_healthy}
services:
  web:
    <<: *python
    command: [python3, /site_app.py, web]
    expose: [8000]
  worker:
    <<: *python
    command: [python3, /site_app.py, worker]
  db:
    image: postgres:15
    stop_signal: SIGINT
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password}
    secrets: [password]
    volumes: ["data:/var/lib/postgresql/data"]
    healthcheck: {test: pg_isready -h 127.0.0.1 -U postgres, interval: 3s, start_period: 2m}
volumes: {data: , uploads: }
secrets:
  password: {file: password}
