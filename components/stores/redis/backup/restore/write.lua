-- Takes a batch of keys out of the loading server. Returns the next cursor, then the commands that write them, in Redis' protocol.
-- ARGV: the cursor, and "true" to replace existing keys.
local cursor, replace = cjson.decode(ARGV[1]), ARGV[2] == 'true'
local output, bytes = {}, 0

local function send(command)
  output[#output + 1] = '*' .. #command
  for _, value in ipairs(command) do
    local word = text(value)
    output[#output + 1] = '$' .. #word
    output[#output + 1] = word
    bytes = bytes + #word + 8
  end
end

local function begin_large(key)
  local partial, expiry = partial_name(key, cursor.slot), text(redis.call('pexpiretime', key))
  cursor.large = { key = key, partial = partial, expiry = expiry, kind = redis.call('type', key).ok }
  redis.call('persist', key)
  -- The master may have no room for both values.
  send({ 'unlink', partial, replace and key or nil })
end

local function continue_large(large)
  repeat
    large.is_complete = not next_piece[large.kind](large, send)
    -- What an interrupted restore leaves goes away by itself, after the Job's deadline.
    if not large.expires then send({ 'expire', large.partial, 4 * 3600 }) end
    large.expires = true
  until large.is_complete or bytes >= cursor.batch_bytes
end

-- A hash is gone if all of its fields have expired.
local rename = [[
  if ARGV[3] == 'hash' and redis.call('exists', KEYS[1]) == 0 then return end
  if redis.call(ARGV[1], KEYS[1], KEYS[2]) == 0 then return redis.error_reply('BUSYKEY Target key name already exists.') end
  if ARGV[2] == '-1' then redis.call('persist', KEYS[2]) else redis.call('pexpireat', KEYS[2], ARGV[2]) end]]

local function finish_large(large)
  send({ 'eval', rename, 2, large.partial, large.key, replace and 'rename' or 'renamenx', large.expiry, large.kind })
  redis.call('del', large.key)
  cursor.large = nil
end

local function send_keys()
  while cursor.slot <= cursor.last do
    local keys = redis.call('cluster', 'getkeysinslot', cursor.slot, 500)
    if #keys == 0 then cursor.slot = cursor.slot + 1 end
    for _, key in ipairs(keys) do
      local size = size_of(key)
      if size > large_bytes then return begin_large(key) end
      if size > 0 then
        local expiry = math.max(0, redis.call('pexpiretime', key))
        send({ 'restore', key, expiry, redis.call('dump', key), 'absttl', replace and 'replace' or nil })
      end
      redis.call('del', key)
      if bytes >= cursor.batch_bytes then return end
    end
  end
end

-- A batch goes on after an error, so a large key gets its name in a later one than its last piece.
if cursor.large and cursor.large.is_complete then finish_large(cursor.large) end
if cursor.large then continue_large(cursor.large) else send_keys() end
output[#output + 1] = ''
return { cursor.slot > cursor.last and 'done' or cjson.encode(cursor), table.concat(output, '\r\n') }
