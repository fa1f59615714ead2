nines: 1
components: {users: {kind: clinet}}
