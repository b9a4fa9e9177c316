description: Restricted Pod Security and default-deny networking for any stack
runtime: nodejs
version: 0.9.0
main: bin/pack.js
