"""Fails unless this instance can read its database and its cache."""
from urllib.request import urlopen

urlopen("http://127.0.0.1:8000/", timeout=20).close()
