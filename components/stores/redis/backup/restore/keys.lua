-- The beginning of each script of a restore.

-- A larger key is written in pieces.
local large_bytes = 2 ^ 20

-- The bytes that a key takes. MEMORY USAGE omits its place in the tables of keys and of expiry times.
local function size_of(key)
  local expiry = redis.call('pexpiretime', key)
  if expiry == -2 then return 0 end
  return redis.call('memory', 'usage', key, 'samples', 0) + (expiry == -1 and 16 or 56)
end

-- The name of a large key until it is complete. RENAME needs one in the same slot.
local function partial_name(key, slot)
  local tag = 0
  while redis.call('cluster', 'keyslot', tag) ~= slot do tag = tag + 1 end
  return 'nx-restore:{' .. tag .. '}:' .. redis.sha1hex(key)
end

-- Lua would write a large number with an exponent.
local function text(value)
  return type(value) == 'number' and string.format('%.0f', value) or value
end
