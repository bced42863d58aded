  # Append this to token.yaml. Without a hook of its own, the token's burns enter the tree only while the mailbox's
  # hooks lead there.
  hook: "${TREE}"
