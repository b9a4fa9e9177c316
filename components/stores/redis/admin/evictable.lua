#!lua flags=no-writes,allow-cross-slot-keys
-- Estimates from a sample how many bytes this node can free by evicting keys. ARGV: its maxmemory-policy.
local samples, bytes = 1000, 0
local evicts_any_key = ARGV[1]:find('^allkeys')
for _ = 1, samples do
  local key = redis.call('randomkey')
  if not key then return 0 end
  if evicts_any_key or redis.call('pttl', key) > 0 then bytes = bytes + (redis.call('memory', 'usage', key) or 0) end
end
return bytes / samples * redis.call('dbsize')
