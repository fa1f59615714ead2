# With -z: each message with its hint in one line, without the line that it is about.
s/\n[^\n]*\n *\^~*\(\n\|$\)/\1/g
s/\nhint: / | /g
